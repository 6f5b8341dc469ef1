/**
 * {@code import --follow}: a replica of a Redis, or of each master of a Redis Cluster, that writes
 * into the store.
 *
 * <pre>
 *   master -+- ReplicationLink -- disk -+- RDB ------- FullCopy -------------+- FencedStore -- store
 *           |                           +- commands -- Translator, Changes --+
 *           +- Upstream, as a client ----------------- Comparison -----------+
 * </pre>
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>The store has the changes up to each {@link StreamPosition} in the notes of the import,
 *       because one transaction writes both.
 *   <li>Only the last run of an import changes its databases, and nothing expires in them ({@link
 *       synod.commands.Imports}).
 *   <li>The notes name each key that may be wrong, or say that all keys are still to be compared
 *       ({@link UnverifiedKeys}). The import finishes only when they do neither.
 *   <li>Keys that did not come from the history that is followed are replaced only with {@link
 *       Consent}.
 * </ol>
 */
@NullMarked
package synod.tools.transfer.follow;

import org.jspecify.annotations.NullMarked;
