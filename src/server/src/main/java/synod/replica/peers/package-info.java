/**
 * What a replica knows of the others: who the members are, whether their states agree, whether it
 * reaches them, and whether they are busy with a long slot. {@code MessageRouter} asks these
 * classes about each message.
 *
 * <p>A replica answers nothing while it applies a slot. If that takes long, it tells its peers from
 * within the slot, ten times a second ({@code BusyNotices}). It does the same during a long
 * read-only script. The peers do not suspect it until another message comes, for at most 20 s after
 * the last notice ({@code LongSlots}). Timeouts for a slot of more than 2 MiB grow with its size.
 *
 * <p>The notices also keep the links open. If they pause for 3 s, or the busy replica runs 0.7.0,
 * the peers open new links. A link that waits for the busy replica's handshake loses the notices of
 * its peer, and an election may follow.
 */
@NullMarked
package synod.replica.peers;

import org.jspecify.annotations.NullMarked;
