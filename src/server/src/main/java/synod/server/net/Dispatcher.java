package synod.server.net;

import java.util.Optional;
import synod.base.Bytes;
import synod.server.call.Call;
import synod.server.call.CommandSpec;

/** Runs the requests that arrive at one port. */
public interface Dispatcher {
  Optional<CommandSpec> find(Bytes name);

  /** Whether a request may start now. {@code Connection.wake} is called when that may change. */
  default boolean admits(Call call) {
    return true;
  }

  /** Executes or refuses a request. */
  void execute(Call call);

  /** The reply of a call has been written. */
  default void answered(Call call) {}
}
