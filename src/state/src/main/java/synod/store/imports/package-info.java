/**
 * The unfinished imports in the replicated state. {@link synod.commands.Imports} has the
 * invariants.
 *
 * <p>Only {@link synod.store.keys} uses this package.
 */
@NullMarked
package synod.store.imports;

import org.jspecify.annotations.NullMarked;
