/**
 * The command {@code explain}: puts the facts that replicas report into sentences.
 *
 * <p>Only {@link synod.tools.console} itself uses this package.
 */
@NullMarked
package synod.tools.console.explain;

import org.jspecify.annotations.NullMarked;
