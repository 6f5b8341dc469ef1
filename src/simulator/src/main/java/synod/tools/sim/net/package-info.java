/**
 * The connections between simulated clients and the real server. A {@link synod.tools.sim.net.Wire}
 * carries bytes as TCP does, and the server sees it as a channel of Netty. {@link
 * synod.tools.sim.net.RedisConnection} speaks the Redis protocol over it, as a client library does.
 */
@NullMarked
package synod.tools.sim.net;

import org.jspecify.annotations.NullMarked;
