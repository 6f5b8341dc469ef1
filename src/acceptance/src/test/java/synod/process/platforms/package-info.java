/**
 * Synod on the JVMs and with the settings of other machines. {@code .ci/install-jvms} fetches them.
 */
@NullMarked
package synod.process.platforms;

import org.jspecify.annotations.NullMarked;
