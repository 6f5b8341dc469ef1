/**
 * The functions that a script can call: those of Lua 5.1, and {@code bit}, {@code cjson}, {@code
 * cmsgpack} and {@code struct} as in Redis.
 *
 * <p>The interpreter does not know this package. The caller gives each run an environment of {@link
 * synod.lua.library.Library}. A function charges its steps and its memory to the budget of the run.
 */
@NullMarked
package synod.lua.library;

import org.jspecify.annotations.NullMarked;
