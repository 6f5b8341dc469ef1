package synod.server;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import synod.replica.api.Replica;
import synod.server.call.ServerSettings;
import synod.transport.EventLoopThread;
import synod.transport.Sockets;

/**
 * A server with small limits on a free port, in front of a {@link SoleReplica}. It is for what only
 * real sockets, threads and libraries can show. Tests of logic extend {@code SimulatedFixture}.
 */
public abstract class ServerFixture {
  public static final int MIB = 1024 * 1024;

  @SuppressWarnings("this-escape") // see sockets()
  public final EventLoopThread loop = EventLoopThread.start("server", sockets());

  public final SoleReplica sole = new SoleReplica(loop);
  public final Replica replica = sole.service();
  public Server server;

  @BeforeEach
  void startServer() {
    server = Server.open(ExampleSettings.of(limits()), loop, served());
  }

  @AfterEach
  void closeServer() {
    server.close();
    sole.close();
    loop.close();
  }

  /** Epoll if possible. The constructor calls this, so it must use no field. */
  public Sockets sockets() {
    return Sockets.best();
  }

  /** The replica, or a {@link Tap} in front of it. */
  public Replica served() {
    return replica;
  }

  public ServerSettings.Limits limits() {
    return ExampleSettings.SMALL;
  }
}
