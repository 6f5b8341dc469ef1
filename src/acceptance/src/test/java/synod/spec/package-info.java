/**
 * TLC, the model checker of TLA+, on the specification in {@code src/spec}: its properties, the
 * bugs that it has to find, and the simulator's traces. The tests with the tag {@code model} read
 * no code of the product, so CI runs them only after they or the specification have changed.
 */
@NullMarked
package synod.spec;

import org.jspecify.annotations.NullMarked;
