package synod.server.pubsub;

import java.util.Optional;
import synod.base.Bytes;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.Outcomes;
import synod.store.log.Command;

/**
 * The setting {@code notify-keyspace-events}. It is in the log: a program may set it at one replica
 * and subscribe at another, and does not set it again after a failover.
 */
public final class NotificationSetting {
  public static final String NAME = "notify-keyspace-events";

  private static final Bytes KEY = Bytes.utf8(NAME);

  private final ReplicatedStore store;

  public NotificationSetting(ReplicatedStore store) {
    this.store = store;
  }

  /** Empty until a client has set it. */
  public Optional<EventClasses> now() {
    return store.state().setting(KEY).map(letters -> new EventClasses(letters.utf8()));
  }

  /** Goes on with the call once the change is made, or answers it with an error. */
  public void set(Call call, EventClasses classes, Runnable then) {
    var change = new Command.ChangeSetting(KEY, Bytes.utf8(classes.letters()));
    store.write(change, Outcomes.ifDone(call, done -> then.run()));
  }
}
