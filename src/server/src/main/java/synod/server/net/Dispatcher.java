package synod.server.net;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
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

  /** Whether the client's present user may run this command of the store. */
  default boolean mayRun(Client client, List<Bytes> command) {
    return false;
  }

  /** The reply of a call has been written. */
  default void answered(Call call) {}
}
