/**
 * {@code backups}: lists and verifies a backup directory, and searches its log for the slot of a
 * mistake. It needs no running cluster, and writes no file.
 */
@NullMarked
package synod.tools.offline.backups;

import org.jspecify.annotations.NullMarked;
