package synod.server.simulated;

import java.time.Duration;
import synod.server.ClientService;
import synod.server.MemoryReplica;
import synod.server.call.ServerSettings;
import synod.server.settings.Host;

/** The real server in front of an in-memory store, without threads, sockets or real time. */
public final class SimulatedServer {
  private static final int USUAL_WINDOW = 32 << 10;

  public final SimulatedLoop loop = new SimulatedLoop();
  public final MemoryReplica replica = new MemoryReplica(loop);
  private final ClientService service;

  public SimulatedServer(ServerSettings settings) {
    this.service = ClientService.start(settings, loop, replica, Host.NONE);
  }

  public SimulatedClient connect() {
    return connect(USUAL_WINDOW);
  }

  /** The socket passes at most so many bytes at a time in each direction. */
  public SimulatedClient connect(int window) {
    return new SimulatedClient(loop, service::accept, window);
  }

  public SimulatedClient connectToSentinel() {
    return new SimulatedClient(loop, service::acceptAsSentinel, USUAL_WINDOW);
  }

  public void pass(Duration time) {
    loop.pass(time);
  }
}
