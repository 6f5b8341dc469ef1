/**
 * The forms in which hashes, sets, sorted sets, lists and streams are stored.
 *
 * <pre>
 *   type         in the record of the key             in records of their own
 *   hash, set    PackedElements, PackedIntegers  or   StoredElements: one for each element
 *   sorted set   PackedSortedSet                 or   StoredSortedSet: two for each member
 *   list         PackedList: both end runs       and  the runs between them
 *   stream       PackedEntries: the last run     and  EntryRuns; StoredElements for its groups
 * </pre>
 *
 * <p>Below level 14 each element has a record. {@code OldCollection} converts such a value after a
 * command has changed it. The log alone decides the form of a value, so all replicas have the same.
 *
 * <p>Only {@code store.keys} uses this package. A value here knows its key only as a {@link
 * synod.store.elements.StoredElements.Owner}.
 */
@NullMarked
package synod.store.elements;

import org.jspecify.annotations.NullMarked;
