/**
 * What a replica knows of the others: who the members are, whether their states agree, whether it
 * reaches them, and whether they are busy with a long slot. {@code MessageRouter} asks these
 * classes about each message.
 *
 * <p>A replica answers nothing while it applies a slot. If that takes long, it tells its peers from
 * within the slot, ten times a second ({@code BusyNotices}). It does the same during a long
 * read-only script. The peers do not suspect it until another message comes, for at most 20 s after
 * the last notice ({@code LongSlots}). For that time they also keep their links to it. Timeouts for
 * a slot of more than 2 MiB grow with its size.
 *
 * <p>Notices travel only on links that were up when the slot began. A peer that was paused or cut
 * off at that time may suspect the busy replica.
 */
@NullMarked
package synod.replica.peers;

import org.jspecify.annotations.NullMarked;
