/**
 * {@code EVAL}, {@code SCRIPT}, {@code FCALL} and {@code FUNCTION}: run Lua with {@link synod.lua},
 * and convert between its values and replies.
 *
 * <p>Only {@link synod.commands.table} uses this package.
 */
@NullMarked
package synod.commands.script;

import org.jspecify.annotations.NullMarked;
