/**
 * The commands on keys, strings, locks, hashes, lists, sets and sorted sets. Each class of commands
 * begins with its lines of the table.
 *
 * <p>Other code finds these commands through {@link synod.commands.table}.
 */
@NullMarked
package synod.commands.types;

import org.jspecify.annotations.NullMarked;
