/** {@code import} and {@code export}: copies the keys of a running server, or of a file, once. */
@NullMarked
package synod.tools.transfer.copy;

import org.jspecify.annotations.NullMarked;
