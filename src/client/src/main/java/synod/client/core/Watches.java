package synod.client.core;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import synod.client.core.Replies.Push;

/** The active subscriptions of a client. It passes each message to those that cover its key. */
final class Watches {
  private final Link link;
  private final Set<Subscription> all = new LinkedHashSet<>();
  private final Map<String, Set<Subscription>> byKey = new LinkedHashMap<>();
  private final Map<String, Set<Subscription>> byPrefix = new LinkedHashMap<>();
  private int replacements;

  Watches(Link link) {
    this.link = link;
  }

  Subscription subscribe(Subscription.Target target, Consumer<WatchEvent> listener) {
    Subscription subscription = new Subscription(this, link, target, listener);
    subscription.resume();
    return subscription;
  }

  /** Returns false if it is active already. */
  boolean add(Subscription subscription) {
    peers(subscription.target()).add(subscription);
    return all.add(subscription);
  }

  /** The replica has one watch for all subscriptions of the same keys. */
  void remove(Subscription subscription) {
    if (!all.remove(subscription)) {
      return;
    }
    Subscription.Target target = subscription.target();
    Set<Subscription> peers = peers(target);
    peers.remove(subscription);
    if (peers.isEmpty()) {
      index(target).remove(target.key());
      if (link.isReady()) {
        link.send(target.words("UNWATCH"), reply -> {});
      }
    }
  }

  private Set<Subscription> peers(Subscription.Target target) {
    return index(target).computeIfAbsent(target.key(), key -> new LinkedHashSet<>());
  }

  private Map<String, Set<Subscription>> index(Subscription.Target target) {
    return target.isPrefix() ? byPrefix : byKey;
  }

  boolean isEmpty() {
    return all.isEmpty();
  }

  void storeReplaced() {
    replacements++;
  }

  /** Versions can be compared only while this number stays the same. */
  int replacements() {
    return replacements;
  }

  void connected() {
    all.forEach(Subscription::request);
  }

  void stopWaiting() {
    all.forEach(Subscription::stopWaiting);
  }

  /** Empty for a message of a later version of the store. */
  static Optional<WatchEvent> eventOf(Push message) {
    return switch (message.kind()) {
      case "set" -> Optional.of(change(message));
      case "gone" -> Optional.of(new WatchEvent.Deleted(message.text(1), message.number(2)));
      case "all-gone" -> Optional.of(new WatchEvent.AllDeleted(message.number(1)));
      case "lost" -> Optional.of(new WatchEvent.Lost(message.number(1)));
      case "mark" -> Optional.of(new WatchEvent.Mark(message.number(1)));
      default -> Optional.empty();
    };
  }

  private static WatchEvent change(Push message) {
    Optional<byte[]> value =
        message.items().get(3) instanceof byte[] bytes ? Optional.of(bytes) : Optional.empty();
    return new WatchEvent.Changed(message.text(1), message.number(2), value);
  }

  void receive(WatchEvent event) {
    concerned(event).forEach(subscription -> subscription.receive(event));
  }

  /** A copy, since a listener may pause its subscription. */
  private List<Subscription> concerned(WatchEvent event) {
    if (event instanceof WatchEvent.Changed change) {
      return covering(change.key());
    }
    return event instanceof WatchEvent.Deleted deletion
        ? covering(deletion.key())
        : List.copyOf(all);
  }

  private List<Subscription> covering(String key) {
    List<Subscription> found = new ArrayList<>(byKey.getOrDefault(key, Collections.emptySet()));
    byPrefix.forEach((prefix, subscriptions) -> {
      if (key.startsWith(prefix)) {
        found.addAll(subscriptions);
      }
    });
    return found;
  }
}
