/**
 * The live view of all replicas, as lines of styled text. The console polls the replicas, passes
 * their answers in, and draws the lines on a terminal. This package has no terminal, network or
 * clock.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A replica that does not answer is shown as such, never with its last values.
 *   <li>Everything that a colour says is also said by a character.
 *   <li>The view has at most as many lines as the screen, and no line is wider than the screen.
 * </ul>
 */
@org.jspecify.annotations.NullMarked
package synod.tools.top;
