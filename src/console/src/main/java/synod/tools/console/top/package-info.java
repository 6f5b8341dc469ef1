/**
 * The command {@code top}: connects the live view of {@link synod.tools.top} to the terminal and
 * the cluster.
 *
 * <p>Only {@link synod.tools.console} itself uses this package.
 */
@NullMarked
package synod.tools.console.top;

import org.jspecify.annotations.NullMarked;
