/**
 * The replicated state machine: the commands, the state that they change, and the sessions that
 * apply each command once. The package {@code replica} sends commands and answers queries, and
 * {@code storage} implements {@link synod.store.KvStateMachine.Storage}.
 *
 * <pre>
 *   a client's command            gateway            numbers it, sends it to the leader, retries
 *        |
 *   the log (paxos)               store.log          the bytes of a batch
 *        |
 *   KvStateMachine.apply          store.sessions     a repeat?
 *        |
 *   the command's function        commands           arguments and a database in, a reply out
 *        |
 *   Keyspace                      store.keys         the keys as this slot sees and changes them
 *        |
 *   Tables                        store.tables       the state in memory, and the source of snapshots
 * </pre>
 *
 * <p>The package has no threads, clocks, disks or random numbers of its own. The state, the batch
 * and its slot alone decide the effect, so all replicas reach the same state:
 *
 * <ol>
 *   <li>Keys, sessions and the applied slot change together or not at all (rule 10).
 *   <li>A command takes effect in at most one slot. Every repeat gets the first answer (rule 17).
 *   <li>Keys expire by the time in the log, in the same slot on all replicas (rule 13).
 *   <li>The state lives in memory and changes only when a slot is applied (rule 11).
 *   <li>What a slot does changes only after a new {@link synod.base.Level} of the log.
 * </ol>
 *
 * <p><b>Applying a slot.</b> {@code LogApplier} lives as long as the state machine. For each slot
 * it makes a {@code StagedSlot}, which holds the changed keys until the slot ends, and a {@code
 * CommandLoop}, which runs the commands. They see the time through a {@code CommandClock}, and
 * leave {@code SlotEvents} for subscribers. Three limits decide results, and so depend on the log
 * alone: {@code WorkQuota} for steps, {@code MemoryBudget} for all that the slot holds, and {@code
 * OutputMemory} for its replies and messages. {@code ApplyWatchdog} looks at the real heap of this
 * replica, and never changes a result.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>The work of reads that ride on a write ({@code InterimState}). Bound: 150,000 steps a read,
 *       2.5 million a slot. At the bound: they run later, on a frozen state.
 * </ul>
 */
@NullMarked
package synod.store;

import org.jspecify.annotations.NullMarked;
