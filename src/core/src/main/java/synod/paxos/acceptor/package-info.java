/**
 * The acceptor. It promises ballots and accepts batches, and its promised ballot never falls. It
 * assumes that its disk forgets nothing. The sub-package {@code admission} keeps it from voting
 * where that may be untrue.
 */
@NullMarked
package synod.paxos.acceptor;

import org.jspecify.annotations.NullMarked;
