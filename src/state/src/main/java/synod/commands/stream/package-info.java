/**
 * Streams and their consumer groups, kept in the {@link synod.commands.StreamRecords} of one key.
 * So snapshots, digests, expiry and {@code RENAME} treat a stream like a hash.
 *
 * <pre>
 *   name of the element                value
 *   'h'                                length, first id, last id, last deleted id, entries added,
 *                                      numbers given, groups
 *   'g' name                           a group: number, last delivered id, entries read, pending
 *                                      entries, consumers, and perhaps the last id in 't'
 *   'm' group 'c' name                 a consumer: number, seen at, active at, pending entries
 *   'm' group 'p' id                   a pending entry: delivered at, deliveries, consumer's name
 *   'm' group 'o' consumer id          empty: this consumer owns the pending entry; 0 after XNACK
 *   'm' group 't' delivered-at id      empty: the pending entries by time, once CLAIM is used
 * </pre>
 *
 * <p>A number has 8 bytes and an id 16, the highest first, so elements have the order of their ids.
 * Groups and consumers appear by their numbers, and no number is given twice. Times are those of
 * the log: how long an entry has been idle does not depend on a wall clock.
 *
 * <p>The element {@code 'h'} keeps the key alive while the stream has no entries.
 */
@NullMarked
package synod.commands.stream;

import org.jspecify.annotations.NullMarked;
