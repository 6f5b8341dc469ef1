/**
 * The commands {@code load} and {@code bench}: start the generator of {@link synod.tools.load}, and
 * print its results.
 *
 * <p>Only the packages above it in {@link synod.tools.console} use it.
 */
@NullMarked
package synod.tools.console.load;

import org.jspecify.annotations.NullMarked;
