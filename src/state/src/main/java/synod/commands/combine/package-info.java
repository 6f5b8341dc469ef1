/**
 * The commands that compute one result from several keys: operations on sorted sets, {@code SORT}
 * and {@code LCS}. A request can make them do much more work than its keys hold, so each has a
 * {@link synod.commands.WorkLimit}.
 *
 * <p>Other code finds these commands through {@link synod.commands.table}.
 */
@NullMarked
package synod.commands.combine;

import org.jspecify.annotations.NullMarked;
