package synod.client;

import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.concurrent.Executor;
import synod.client.host.Host;
import synod.client.host.Lane;
import synod.client.host.Mailbox;

/** Gives each listener one mailbox, so that it keeps its order also across several watches. */
final class Listeners {
  private final Host host;
  private final Executor executor;
  private final IdentityHashMap<Object, Use> uses = new IdentityHashMap<>();

  private record Use(Mailbox mailbox, int watches) {}

  Listeners(Host host, Optional<Executor> ofApplication) {
    this.host = host;
    this.executor =
        ofApplication
            .map(host.workers()::through)
            .orElseGet(() -> new Lane(host.machine(), host.workers()));
  }

  Mailbox newMailbox() {
    return new Mailbox(host, executor);
  }

  synchronized Mailbox add(Object listener) {
    Use use = uses.computeIfAbsent(listener, any -> new Use(newMailbox(), 0));
    uses.put(listener, new Use(use.mailbox(), use.watches() + 1));
    return use.mailbox();
  }

  synchronized void remove(Object listener) {
    Use use = uses.remove(listener);
    if (use != null && use.watches() > 1) {
      uses.put(listener, new Use(use.mailbox(), use.watches() - 1));
    }
  }
}
