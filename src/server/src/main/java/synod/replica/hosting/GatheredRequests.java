package synod.replica.hosting;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import synod.gateway.Gateway;
import synod.replica.hosting.ControlMessage.ClientRequest;

/**
 * The requests of clients in transit to the gateway. All that arrive before the gateway's next step
 * travel in one message, in their order: a message costs more than the gateway spends on a request.
 * Thread-safe.
 */
public final class GatheredRequests {
  private final Consumer<ControlMessage.Requests> gateway;
  private List<ClientRequest> gathered = new ArrayList<>();

  /**
   * Creates an empty queue. {@code gateway} gets a message whenever a request finds no other one
   * waiting.
   */
  public GatheredRequests(Consumer<ControlMessage.Requests> gateway) {
    this.gateway = gateway;
  }

  public void add(ClientRequest request) {
    if (addsFirst(request)) {
      gateway.accept(new ControlMessage.Requests(this));
    }
  }

  private synchronized boolean addsFirst(ClientRequest request) {
    gathered.add(request);
    return gathered.size() == 1;
  }

  /** Removes all requests. */
  synchronized List<ClientRequest> take() {
    List<ClientRequest> taken = gathered;
    gathered = new ArrayList<>();
    return taken;
  }

  /** Refuses all waiting requests, because the gateway has stopped. */
  public void refuseAll() {
    take().forEach(GatheredRequests::refuse);
  }

  /** Ends a request that the gateway will never take, because it has stopped. */
  static void refuse(ClientRequest request) {
    request.then().accept(Gateway.STOPPED);
  }
}
