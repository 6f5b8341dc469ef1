/**
 * The elements of hashes, sets, sorted sets, lists and streams as records of the tables.
 *
 * <p>Only {@code store.keys} uses this package. A value here knows its key only as a {@link
 * synod.store.elements.StoredElements.Owner}.
 */
@NullMarked
package synod.store.elements;

import org.jspecify.annotations.NullMarked;
