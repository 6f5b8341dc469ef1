/**
 * Real servers on slow links and disks, for the tests of this module and for the benchmarks. Synod
 * does not ship it. It needs Linux, root, {@code gcc} and {@code ip}.
 *
 * <p>A {@link synod.links.Network} has hosts with a {@link synod.links.LinkQuality} between any
 * two. A {@link synod.links.Store} runs one server on each host, and a {@link synod.links.Load}
 * runs clients beside one server. So only the traffic between the servers crosses a line.
 *
 * <p>Hosts are numbered from 1. Sizes are in bytes, and rates in bytes per second. No packet leaves
 * the hosts, and the network of the machine stays unchanged.
 */
package synod.links;
