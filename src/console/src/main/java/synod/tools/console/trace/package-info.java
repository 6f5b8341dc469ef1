/**
 * The command {@code trace}: records the messages of the replicas for {@link synod.tools.diagram}.
 *
 * <p>Only {@link synod.tools.console} itself uses this package.
 */
@NullMarked
package synod.tools.console.trace;

import org.jspecify.annotations.NullMarked;
