/**
 * The invariants of a simulated run. A check throws at the first step that breaks its invariant.
 * The messages of the simulator and the planted bugs use these names.
 *
 * <ul>
 *   <li>I1: at most one batch of a slot is on the disks of a phase-2 quorum at one ballot. Checked
 *       at each sync.
 *   <li>I2: a ballot proposes one batch in a slot, and belongs to one life of one proposer. Checked
 *       at each prepare and accept.
 *   <li>I3: an acceptor never answers at a ballot below its promise. Checked at each promise and
 *       accepted.
 *   <li>I4: a prepare, promise or accepted is sent only after it is on disk. Checked at each of
 *       them.
 *   <li>I5: phase 2 proposes what a promise quorum reported at the highest ballot, and fills the
 *       gaps below. Checked at each accept.
 *   <li>I6: only chosen batches are applied, in order, and the log has them; every announcement
 *       that a slot or a prefix is chosen is right. Checked at each apply, {@code SlotChosen},
 *       {@code Chosen}, {@code Learned}.
 *   <li>I7: replicas at the same slot have the same state (digest, keys, sessions, log time) and
 *       give the same answers. Checked at each apply, install and start.
 *   <li>I8: a process begins with all slots that its log says are applied; a promise omits only
 *       slots that it reports as truncated. Checked at each start and promise.
 *   <li>I9: a client's command is written in one slot; a repeat gets the first answer. Checked at
 *       each apply and answer.
 *   <li>I10: the history is linearizable, in the order of each connection; a read at a former
 *       leader sees every slot that was applied before; a command that was answered before another
 *       one was sent has a lower slot; no read misses it. Checked at each answer; the search at the
 *       end.
 *   <li>I12: every acknowledged write is readable at the end. Checked by the last reads, as part of
 *       I10.
 *   <li>I13: a command that was reported as not done never takes effect. Checked at each apply.
 *   <li>I14: a healed quorum serves all clients within the bound, and its idle members keep their
 *       leader. Checked in the second phase.
 *   <li>I15: no more slots are open than the window holds. Checked at each accept.
 *   <li>I16: no acceptor answers if its disk may have lost what it said, or if its log has not led
 *       to the epoch. Checked at each promise, accepted, confirmed.
 *   <li>I17: the same seed gives the same transcript, also in two JVMs. Checked by {@code
 *       SameSeedTest}.
 *   <li>I18: no key ends early: the time of the log advances no faster than the fastest monotonic
 *       clock, unless most wall clocks step during downtime. Checked at each applied slot.
 *   <li>I19: no level that a running process does not know gets into the log. Checked at each
 *       accept, in worlds with {@code mixed}.
 *   <li>I20: each epoch has both quorums at the addresses that it lists. Checked at each change of
 *       the members.
 *   <li>I21: a change that is done is in the log as it was typed, and one that is not done never
 *       is. Checked at each answer to an operator, and at each change.
 *   <li>I22: replicas with one cluster id have one history; a replica that has heard of a later
 *       epoch begins none. Checked at each applied slot, with an operator who errs ({@code
 *       MistakesRun}).
 *   <li>I23: a replica with a wrong state stops within three seconds, and no other one does.
 *       Checked when a replica stops, and at its messages.
 *   <li>I24: no slot takes the keys more than a sixth beyond the limit of the smallest member, and
 *       all replicas count the same memory. Checked at each applied slot, in worlds with {@code
 *       memory}.
 *   <li>I25: an acceptor holds only batches that a link carries. Checked at each acceptance, in the
 *       same worlds.
 *   <li>I26: the fencing token of a key in a database never falls, also across {@code SWAPDB},
 *       {@code MOVE} and {@code COPY}. Checked at each applied slot, in worlds with {@code
 *       databases}.
 *   <li>I27: {@code SWAPDB}, {@code MOVE}, {@code COPY} and {@code FLUSHDB} change the databases as
 *       in Redis. Checked at each answer, in the same worlds.
 *   <li>I28: under one leader no read shows a key that was due when it was sent, or too long a
 *       remaining time; only a slot ends a key, and it never returns. Checked at each answer, in
 *       worlds with {@code expiries}.
 *   <li>I29: no key ends later than necessary: a run counts all of its time, and an opening the
 *       time since the last slot was applied. Checked at each applied slot.
 *   <li>I30: no replica takes a state that an operator has restored for another one. Checked at
 *       each applied slot, with an operator who errs.
 *   <li>I31: the cluster serves, and survives as many failures, as {@code status} has said; {@code
 *       recover} is named only without a quorum. Checked after lasting faults ({@code VerdictRun}).
 *   <li>I32: no key outside the caches is evicted, and no lock. Checked at each applied slot, in
 *       worlds with {@code caches}.
 *   <li>I33: caches that are written to many times the memory cause no {@code OOM}. Checked at each
 *       answer, in the same worlds.
 *   <li>I34: no replica logs an exception of its own. Checked at each line of its log.
 *   <li>I35: each request gets one reply, in order, or its connection is closed. Checked at each
 *       byte that a client reads.
 *   <li>I36: clients hold no more memory than the plan gives them, and none after they have gone.
 *       Checked while an event loop is idle, and at the end.
 *   <li>I37: a habit never gets a wrong reply; once the faults have ended, it gets each reply in
 *       time. Checked at each reply, in worlds with {@code habits}.
 *   <li>I38: a command that was sent between {@code MULTI} and {@code EXEC} never runs alone.
 *       Checked at each reply to a transaction.
 *   <li>I39: a subscriber gets each message once and in order, and a client with a cache each
 *       invalidation, or it is disconnected. {@code SYNOD CHANGES} returns each change once, in
 *       whole commands, and is woken by it. Checked at each message, and at the end, in worlds with
 *       {@code listeners}.
 *   <li>I40: a replica that is cut off closes the connections of its clients. Checked in some
 *       worlds with {@code habits}.
 *   <li>I41: waiters get a lock in their order, with rising tokens, and not after they have left;
 *       no lock or place ends early, whatever the wall clocks show; a hand-over wakes a blocked
 *       owner. Checked after each slot and reply, in worlds with {@code locks}.
 *   <li>I42: a replica that wakes from a pause grants nothing by rights that were taken meanwhile.
 *       Checked in the scenario {@code old-rights}.
 *   <li>I43: it starts no write of a client that has left. Checked in {@code late-writes}.
 *   <li>I44: without a fault, each request that has arrived whole is executed once and in order, no
 *       guard acts, and there is no election. A kill or a pause closes or fails no other client.
 *       Checked in {@code ordinary-day}.
 *   <li>I45: a full link or disk slows the cluster to its rate, and no further. Each payload
 *       crosses a link once and is written once, a follower catches up at the spare rate of its
 *       link, and there is no election or error. Checked in worlds with {@code saturation}.
 *   <li>I46: clients cannot starve the protocol or each other. Beyond its capacity a replica keeps
 *       answering in time, it recovers when the load falls, and a short burst loses nothing. There
 *       is no election, and a held lock stays. Checked in worlds with {@code overload}.
 *   <li>I47: a slow leader hands over once, and the writes are then as fast as before. A leader
 *       that is no slower than the others stays, and the moves stop if the slowness follows them.
 *       Checked in worlds with {@code saturation}.
 *   <li>I48: the objects in the queues of a replica fit into the plan for its heap. Checked by a
 *       census of these objects, in worlds with {@code overload}.
 *   <li>I49: a write whose client has left does not replace the newer, acknowledged write of that
 *       client. Checked in {@code writes-across-cuts} and {@code writes-behind-scripts}.
 *   <li>L1: a lock that the Java client reports as held is held in the store, with that token, and
 *       tokens rise. Checked every 50 ms and whenever a lock becomes free. L1 to L21 need a world
 *       with {@code applications}.
 *   <li>L2: an owner is told of a loss once, before the store frees the lock, or within 1.2 s after
 *       a pause. Checked with L1.
 *   <li>L3: no lock and no waiter is left when all have released or given up. Checked at the end,
 *       before the clients close.
 *   <li>L4: a silent replica or a {@code BUSY} fails no request and loses no lock, and no lock or
 *       waiter is left to expire. Checked in worlds with {@code harmless}.
 *   <li>L5: a singleton that runs has its lease. Checked with L1.
 *   <li>L6: a wait outlasts outages and a full store; afterwards each candidate leads and each
 *       singleton runs. Checked at each outcome, and at the end.
 *   <li>L7: a request ends by its timeout, whatever callbacks do, and {@code close} returns.
 *       Checked with L1, and at the end.
 *   <li>L8: a write runs at most once, its outcome is true, and no read is stale. Checked at each
 *       outcome and slot.
 *   <li>L9: a listener gets each change once, in order and one at a time, or is told of the gap.
 *       Checked at each call, and at the end.
 *   <li>L10: an observer of an election converges to the leader. Checked at the end.
 *   <li>L11: a live map is a state that the store had, never goes back, and converges. Checked with
 *       L1, at each call of its listener, and at the end.
 *   <li>L12: a conditional transaction runs one whole branch, and its reply names that branch. No
 *       write follows a failed condition. Checked at each outcome, and for each state of the keys.
 *   <li>L13: an ephemeral entry always expires within its time to live, ends with its owner, and
 *       returns with its latest value. Checked at each change, and at the end.
 *   <li>L14: no waiter passes a barrier early, or misses a removal. Checked at each outcome, and at
 *       the end.
 *   <li>L15: a round of a double barrier opens only for members that have waited together, none of
 *       them misses it, and none leaves early. Checked at each change and outcome, and at the end.
 *   <li>L16: a live map that is current lags by at most 3 s. After the faults it is current, and
 *       the client is connected. Checked with L1, at each call of its listener, and at the end.
 *   <li>L17: a semaphore has no more holders than permits. Checked after each slot, as the next
 *       four.
 *   <li>L18: a writer holds its lock beside no other holder, except for its own read lock.
 *   <li>L19: each grant of a semaphore or a read-write lock has a greater token than all before.
 *   <li>L20: no owner gets a grant or a position ahead of one that has waited since before it.
 *   <li>L21: the first waiter of such a lock never waits for a grant that it could have.
 *   <li>W1: no job stays in a replica's state while a worker there asks for it. Checked at each
 *       tick, in runs with {@code waiters}.
 *   <li>W2: each job reaches a worker or stays in its queue; it comes again only if the log has not
 *       heard of its delivery within 10 s. Checked at the end.
 *   <li>W4: a delivery is reported soon, and before the next pop of its replica. Checked at each
 *       tick and pop.
 *   <li>W5: a timeout ends a wait only if its queues were empty at some moment of it. Checked at
 *       each reply.
 *   <li>{@code wire}: a frame that lacks a field is refused, and the field is not read as zero.
 *       Checked at some frames.
 *   <li>{@code Violation}: an assertion in the code of the protocol ({@code Invariant.check})
 *       holds. Checked where it stands.
 * </ul>
 *
 * <p>The smaller simulation {@code StorageRun} lists its own invariants.
 */
@NullMarked
package synod.tools.sim.checks;

import org.jspecify.annotations.NullMarked;
