/**
 * The keys as the commands of one slot see and change them. {@link synod.store.keys.Keyspace} is
 * the {@link synod.commands.Database} on which the commands' functions work, and {@link
 * synod.store.keys.Calls} dispatches to those functions. Stored scripts and their budgets are in
 * {@code store.scripts}, and the events that a slot produces are in {@code store.events}.
 *
 * <p>Elements go into the tables at once. The record of a key changes more often, so {@code
 * CachedRecord} keeps it until the slot ends, or until a read runs between two commands of the
 * slot. That read happens at one replica only, so no result may depend on it. Code of a slot
 * therefore finds keys through {@code Keyspace}, or calls {@code Keyspace.writeKeys} before it
 * looks for them in the tables.
 *
 * <p>A version is the slot times 2^20, plus the position of the command in its slot. The slot alone
 * could lose updates: two changes of a key in one slot would have the same version, and a client
 * that knows the version of the first could overwrite the second unseen.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Replies and messages of the commands that share a slot ({@code OutputMemory}). Bound:
 *       {@code commands.max-memory}; 100 times that for a script. At the bound: the others are
 *       deferred to a later slot.
 *   <li>The values of a script, and what one of its commands gathers ({@code Credit}). Bound:
 *       {@code commands.max-memory} or {@code commands.max-reply}; each byte that a script takes
 *       beyond them counts three times in {@code MemoryBudget}. At the bound: the script is undone.
 *   <li>Undo log and keys of a command with very many arguments ({@code Checkpoints}). Bound: 512
 *       KiB. At the bound: the slot writes the keys and drops the log; frozen trees undo the
 *       command if it fails.
 *   <li>Changed values that a slot reports ({@code EventCollector}). Bound: 16 MiB. At the bound:
 *       only the last value of each key is reported.
 * </ul>
 */
@NullMarked
package synod.store.keys;

import org.jspecify.annotations.NullMarked;
