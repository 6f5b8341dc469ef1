/**
 * The commands that work on many keys: import, export, backup, and those for all keys with a
 * prefix.
 *
 * <p>Only {@link synod.tools.console} itself and {@link synod.tools.transfer.follow} use this
 * package.
 */
@NullMarked
package synod.tools.transfer.copy;

import org.jspecify.annotations.NullMarked;
