package synod.server;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import synod.server.call.ServerSettings;
import synod.store.log.Outcome;
import synod.transport.EventLoopThread;

/** A server with small limits on a free port, in front of an in-memory store. */
public abstract class ServerFixture {
  public static final int MIB = 1024 * 1024;

  public final EventLoopThread loop = EventLoopThread.start("server");
  public final MemoryReplica replica = new MemoryReplica(loop);
  public Server server;

  @BeforeEach
  void startServer() {
    server = Server.open(ExampleSettings.of(limits()), loop, replica);
  }

  @AfterEach
  void closeServer() {
    if (replica.held() > 0) {
      // The server would wait a second for the answers.
      replica.endWith(Outcome.NotDone.of(Outcome.Cause.NO_LEADER));
      replica.releaseAll();
    }
    server.close();
    loop.close();
  }

  public ServerSettings.Limits limits() {
    return ExampleSettings.limits(64, MIB, 4 * MIB, 16 * MIB, 64, 64);
  }
}
