/**
 * Leases for Apache Pekko that a Synod cluster keeps: for Cluster Singleton, Cluster Sharding and
 * the Split Brain Resolver. This package only adapts the types of Pekko. The logic is in {@code
 * synod.lease}, which the leases for Akka use too.
 */
@NullMarked
package synod.pekko;

import org.jspecify.annotations.NullMarked;
