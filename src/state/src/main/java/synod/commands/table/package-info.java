/**
 * The table of all commands, {@link synod.commands.table.RedisCommands}, and the commands that
 * belong to no single data type: those about the whole store, and the blocking ones, which run
 * other commands of the table.
 *
 * <p>The state machine and the server find commands here. No other package of {@link
 * synod.commands} uses this one.
 */
@NullMarked
package synod.commands.table;

import org.jspecify.annotations.NullMarked;
