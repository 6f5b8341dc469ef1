/** The scripts that build, check and release the project. */
@NullMarked
package synod.build;

import org.jspecify.annotations.NullMarked;
