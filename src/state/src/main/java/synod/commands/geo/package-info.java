/**
 * The geographic commands. A place is a member of a sorted set, and its score is the geohash of its
 * position, as in Redis. The earth is a sphere. All functions come from {@link StrictMath}, so
 * every replica computes the same bits.
 *
 * <p>Other code finds these commands through {@link synod.commands.table}.
 */
@NullMarked
package synod.commands.geo;

import org.jspecify.annotations.NullMarked;
