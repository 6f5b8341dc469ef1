/**
 * The commands with which an operator runs the cluster: status, members, upgrade, backup and
 * repair.
 *
 * <p>Only the packages above it in {@link synod.server} use it.
 */
@NullMarked
package synod.server.admin;

import org.jspecify.annotations.NullMarked;
