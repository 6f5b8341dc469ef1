/** Synod and etcd on the hosts of {@code synod.links}, beside the physical limit. */
package synod.benchmarks.links;
