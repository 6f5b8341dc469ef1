package synod.server.net;

import java.util.Optional;
import synod.server.call.Call;
import synod.server.call.Client;

/** Runs the requests that arrive at one port. */
public interface Dispatcher {

  /** Registers a new client. Returns an error if the server would refuse it without TLS. */
  default Optional<String> greet(Client client) {
    return Optional.empty();
  }

  /** Executes or refuses a request. */
  void execute(Call call);

  /** The reply of a call has been written. */
  default void answered(Call call) {}
}
