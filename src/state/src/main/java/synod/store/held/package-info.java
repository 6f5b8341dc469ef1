/**
 * The elements that blocking pops have removed, until the log hears of their delivery (rule 34).
 * {@code Jobs.tla} is the model.
 *
 * <p>This package has their table. {@code synod.store.keys.Takes} moves them in and out, and has
 * the invariants.
 */
@NullMarked
package synod.store.held;

import org.jspecify.annotations.NullMarked;
