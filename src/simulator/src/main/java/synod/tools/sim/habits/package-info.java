/**
 * The ways in which programs use a server, each written as one thread that blocks on its sockets.
 * Whenever a {@link synod.tools.sim.habits.Habit} waits for a reply, time passes in its world, and
 * the faults and the other clients go on.
 */
@NullMarked
package synod.tools.sim.habits;

import org.jspecify.annotations.NullMarked;
