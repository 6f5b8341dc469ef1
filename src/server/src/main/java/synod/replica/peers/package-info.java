/**
 * What a replica knows of the others: who the members are, whether their states agree, whether it
 * reaches them, and whether they are busy with a long slot. {@code MessageRouter} asks these
 * classes about each message.
 */
@NullMarked
package synod.replica.peers;

import org.jspecify.annotations.NullMarked;
