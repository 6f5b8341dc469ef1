/**
 * The logic of the leases for Akka and for Pekko. It uses no class of either toolkit, only the
 * library for configurations that both bring.
 *
 * <p>This is no API for applications: only {@code synod.akka} and {@code synod.pekko} use it.
 */
@NullMarked
package synod.lease;

import org.jspecify.annotations.NullMarked;
