/** The command {@code backup}: fetches a snapshot from a replica, and verifies the copy. */
@NullMarked
package synod.tools.console.backup;

import org.jspecify.annotations.NullMarked;
