package synod.server.net;

import synod.server.call.Call;

/** Runs the requests that arrive at one port. */
public interface Dispatcher {

  /** Executes or refuses a request. */
  void execute(Call call);

  /** The reply of a call has been written. */
  default void answered(Call call) {}
}
