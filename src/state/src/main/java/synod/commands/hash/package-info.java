/**
 * The commands for fields of hashes that expire. Where Redis 8 and Valkey 9 differ, they have the
 * options, errors and rounding of Valkey, and the notifications of Redis.
 *
 * <p>Only {@link synod.commands.table} uses this package.
 */
@NullMarked
package synod.commands.hash;

import org.jspecify.annotations.NullMarked;
