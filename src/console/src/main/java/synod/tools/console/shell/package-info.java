/**
 * The user's side of each command: its definition, the typed text, questions, and the output as
 * text, table, JSON or file.
 *
 * <p>All packages of the console use this one, and it uses none of them.
 */
@NullMarked
package synod.tools.console.shell;

import org.jspecify.annotations.NullMarked;
