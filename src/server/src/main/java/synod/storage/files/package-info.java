/**
 * File operations for data directories and backups: writes that survive a power cut, the first
 * failure of a disk, and the progress of long tasks. These classes know neither the log nor the
 * state.
 */
@NullMarked
package synod.storage.files;

import org.jspecify.annotations.NullMarked;
