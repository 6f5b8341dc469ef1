/**
 * An interpreter for Lua 5.1 as the command {@code EVAL} of Redis 7 offers it.
 *
 * <p>Scripts are commands of the replicated log, and each replica runs them. So a script must have
 * the same result on every machine, and it must not take a replica down. No published interpreter
 * gives both: LuaJ orders tables by the addresses of objects and has no limit of memory, and the
 * native Lua ends the process on a fault. Hence this one.
 *
 * <pre>
 *   LuaScript.compile        Lexer, Parser         the text becomes a tree of nodes
 *        |
 *   LuaRun.call              Block, Statement,     each node evaluates itself
 *        |                   Expression
 *   Metamethods              LuaTable              the operations on values
 *        |
 *   library.Library          StringLibrary, ...    the functions that a script can call
 * </pre>
 *
 * <ol>
 *   <li>A result depends on the script, its globals, the limits and the seed only. There is no
 *       clock, no address of an object, no locale and no order of a hash table.
 *   <li>A run stops with {@link synod.lua.BudgetExceeded} when its steps or its memory are used up,
 *       before it allocates more. The caller may grant more of both. Deep recursion is an error in
 *       the script at a counted depth.
 *   <li>A compiled script never changes. Any number of threads may run it, each with its own {@link
 *       synod.lua.LuaRun}.
 * </ol>
 *
 * <p>A {@link synod.lua.Coroutine} walks the same tree with a stack of its own, and needs no
 * thread. There are no files, no functions of the operating system and no binary chunks. {@code
 * os.clock} counts steps. The caller adds the table {@code redis}.
 *
 * <p>Source: Ierusalimschy, de Figueiredo, Celes, Lua 5.1 Reference Manual, 2006.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Values that a loop of a script has dropped ({@code Collector}). Bound: a quarter of the
 *       script's memory, at least 2 MiB. At the bound: the loop measures what it keeps.
 * </ul>
 */
@NullMarked
package synod.lua;

import org.jspecify.annotations.NullMarked;
