/**
 * Import and export. Only the launcher uses this module: it passes {@link
 * synod.tools.transfer.TransferCommands} to the console, and runs {@link
 * synod.tools.transfer.BackupExport}.
 *
 * <p>Each package uses only those below it in this list:
 *
 * <pre>
 *   follow    import --follow
 *   spool     bytes that wait on disk
 *   copy      import and export of the keys as they are now
 *   values    reads and compares values, large ones in pieces
 * </pre>
 */
@NullMarked
package synod.tools.transfer;

import org.jspecify.annotations.NullMarked;
