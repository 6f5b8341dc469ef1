/**
 * The events of applied slots, and the recent history of changed keys. The package {@code
 * store.keys} collects the events, and subscribers, watches and tools read them. The history is
 * local to a replica, and no result of a slot depends on it.
 */
@NullMarked
package synod.store.events;

import org.jspecify.annotations.NullMarked;
