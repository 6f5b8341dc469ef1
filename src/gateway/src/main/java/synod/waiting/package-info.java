/**
 * The role that keeps the clients of blocking commands until a key has data for them.
 *
 * <p>{@code server} and the simulator run it. {@link synod.waiting.Waiters} shows the life of a
 * wait. The package has no threads, clocks, sockets or random numbers of its own, and none of it
 * runs while a slot is applied.
 *
 * <p>A report of a delivery precedes the next pop in the session of the gateway, or is sent alone
 * after 5 ms. While a socket is slow, the replica reports each second. It begins no reply more than
 * 9 s after its pop, since the log puts the element back after 10 s.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Pops in flight for clients that wait ({@code AttemptWindow}). Bound: 128, and one more for
 *       each successful pop with a reply of up to 16 KiB, until a larger one, a timeout or a
 *       refusal comes. It is lower if the elements would exceed 32 MiB, and while large replies
 *       take seconds. At the bound: they wait in their order, and {@code gateway.command-timeout}
 *       has not begun.
 * </ul>
 */
@NullMarked
package synod.waiting;

import org.jspecify.annotations.NullMarked;
