package synod.server.call;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import synod.transport.Clock;

/**
 * Reports the long script that is in a trial run on a copy of the data. Other clients do not notice
 * it, so an operator needs the log or {@code INFO} to find the replica and kill it.
 */
public final class LongScript {
  private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Clock clock;
  private final Consumer<String> log;
  private Optional<Client> client = Optional.empty();
  private long beganAt;
  private OptionalLong loggedAt = OptionalLong.empty();

  LongScript(Clock clock, Consumer<String> log) {
    this.clock = clock;
    this.log = log;
  }

  public void begin(Client sender) {
    client = Optional.of(sender);
    beganAt = clock.now();
    if (loggedAt.isEmpty() || beganAt - loggedAt.getAsLong() >= LOG_INTERVAL_NANOS) {
      loggedAt = OptionalLong.of(beganAt);
      log.accept(
          "tries a long script of the client "
              + sender.label()
              + " on a copy of the data; SCRIPT KILL at this replica ends it");
    }
  }

  public void end() {
    client = Optional.empty();
  }

  /** The value for {@code INFO}; empty if no script is in a long trial. */
  public String describe() {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(clock.now() - beganAt);
    return client.map(sender -> "client_id=" + sender.id() + ",seconds=" + seconds).orElse("");
  }
}
