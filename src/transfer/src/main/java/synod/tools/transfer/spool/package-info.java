/**
 * Bytes that wait on disk, because they arrive faster than the store takes them. The files have no
 * names, so a process leaves none behind, however it ends.
 *
 * <p>Only {@link synod.tools.transfer.follow} uses this package.
 */
@NullMarked
package synod.tools.transfer.spool;

import org.jspecify.annotations.NullMarked;
