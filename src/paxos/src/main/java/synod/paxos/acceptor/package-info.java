/**
 * The acceptor. It promises ballots and accepts batches, and its promised ballot never falls. It
 * assumes that its disk forgets nothing. The sub-package {@code admission} keeps it from voting
 * where that may be untrue.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>A page of a promise ({@code Acceptor}). Bound: 128 KiB, or one larger batch. At the bound:
 *       the rest follows in the next page.
 * </ul>
 */
@NullMarked
package synod.paxos.acceptor;

import org.jspecify.annotations.NullMarked;
