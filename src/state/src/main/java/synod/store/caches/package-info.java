/**
 * The caches, and the eviction of their keys. {@code store.keys} calls {@link
 * synod.store.caches.StagedCaches} between the commands of a slot, and only if there is a cache.
 *
 * <pre>
 *   a command changes a key ---------------------------------> its entry in the CacheIndex
 *   a client reads it ---> ReadReporter ---> a command of the log --^          |
 *                                                                              v
 *   the store or a cache is too full ---> Eviction ---> Victims takes the least used of a sample
 * </pre>
 *
 * <ol>
 *   <li>The state and the log alone decide which key is evicted, and when. A replica counts the
 *       reads of its clients, but they matter only once the log has their summary.
 *   <li>Only a key of a cache is evicted. A lock never is, nor a key that an import holds.
 *   <li>Under the default policy, a cache loses a tag only if each other key that it may evict is
 *       newer than the last use of that tag. So no item outlives a tag that has listed it.
 *   <li>Memory that eviction can free counts as free when a command is admitted.
 *   <li>The work of a slot is bounded. If eviction falls behind, commands are deferred and not
 *       refused.
 *   <li>A store without caches has no record in {@link synod.store.tables.Table#CACHES}.
 * </ol>
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Reads of cached keys that wait for their report ({@code ReadReporter}). Bound: 4,096 keys;
 *       one report is on its way at a time. At the bound: reads of further keys are not counted.
 * </ul>
 */
@NullMarked
package synod.store.caches;

import org.jspecify.annotations.NullMarked;
