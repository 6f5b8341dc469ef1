/**
 * The commands that show and change the cluster: status, faults, members, upgrade and repair.
 *
 * <p>Only the packages above it in {@link synod.tools.console} use it.
 */
@NullMarked
package synod.tools.console.cluster;

import org.jspecify.annotations.NullMarked;
