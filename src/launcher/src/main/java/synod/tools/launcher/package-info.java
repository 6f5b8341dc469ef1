/**
 * Starts, finds and stops the replicas of one machine. {@code run-cluster.sh} finds Java, builds
 * Synod if need be, and leaves the rest to this package. Where there is no {@code sh}, {@code java
 * -jar target/synod.jar} has the same commands.
 *
 * <p>A process is a replica of this installation if its command line says so. The files with
 * process ids are for people, and for Windows, which does not show command lines.
 *
 * <p>Invariant: only one launcher at a time starts or ends replicas of one run directory.
 */
@NullMarked
package synod.tools.launcher;

import org.jspecify.annotations.NullMarked;
