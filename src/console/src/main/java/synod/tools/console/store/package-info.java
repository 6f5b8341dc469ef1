/**
 * Sends typed commands to the store, and prints the replies as {@code redis-cli} does. The console
 * uses it through {@link synod.tools.console.store.StoreCommands}.
 *
 * <p>These commands have their own socket, because {@code AUTH}, {@code HELLO} and {@code MULTI}
 * must not affect the console's commands.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A typed command is sent at most once. Without a reply, its outcome is reported as unknown.
 *   <li>The lines between {@code MULTI} and {@code EXEC} run in one transaction, guarded by every
 *       {@code WATCH} before it, or none of them runs.
 *   <li>These commands use the same database as the console's own.
 * </ul>
 */
@NullMarked
package synod.tools.console.store;

import org.jspecify.annotations.NullMarked;
