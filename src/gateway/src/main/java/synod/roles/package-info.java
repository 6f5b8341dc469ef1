/**
 * Builds the roles of a replica from its settings and its durable state: see {@link
 * synod.roles.RoleFactory}.
 *
 * <p>The package has no threads, clocks, disks or random numbers of its own.
 */
@NullMarked
package synod.roles;

import org.jspecify.annotations.NullMarked;
