/** Tests of the scripts in Debian's package. */
@NullMarked
package synod.debian;

import org.jspecify.annotations.NullMarked;
