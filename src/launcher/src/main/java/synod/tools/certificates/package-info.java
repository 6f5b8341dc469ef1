/**
 * Makes the certificates of a cluster: {@code run-cluster.sh certificates DIR}. The JDK's keytool
 * does all cryptography.
 */
@NullMarked
package synod.tools.certificates;

import org.jspecify.annotations.NullMarked;
