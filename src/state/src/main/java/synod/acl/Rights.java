package synod.acl;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.acl.Selector.Denied;
import synod.base.Bytes;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Usage;

/**
 * What a user may do. One selector must allow a request as a whole.
 *
 * @param main the rules without parentheses
 * @param others those in parentheses
 */
public record Rights(Selector main, List<Selector> others) {
  static final Rights NONE = new Rights(Selector.NONE, List.of());
  static final Rights ALL = new Rights(Selector.ALL, List.of());

  /** Redis reports the selector that has come furthest. */
  private static final Comparator<Denied> PROGRESS =
      Comparator.comparing(Denied::reason).thenComparingInt(Denied::passed);

  /** Whether every request is allowed, so that nothing has to be checked. */
  public boolean areUnlimited() {
    return main.equals(Selector.ALL);
  }

  /** Whether one of these commands may write some key. */
  public boolean allowAWrite(List<Usage> writes) {
    return all()
        .filter(selector ->
            selector.keys().stream().anyMatch(keys -> keys.access().contains(KeyAccess.WRITE)))
        .anyMatch(selector -> writes.stream().anyMatch(selector.commands()::allow));
  }

  Stream<Selector> all() {
    return Stream.concat(Stream.of(main), others.stream());
  }

  Optional<Denied> check(User.Request request) {
    Optional<Denied> furthest = main.check(request);
    for (int i = 0; i < others.size() && furthest.isPresent(); i++) {
      Denied before = furthest.get();
      furthest =
          others
              .get(i)
              .check(request)
              .map(next -> PROGRESS.compare(next, before) > 0 ? next : before);
    }
    return furthest;
  }

  // ---------------------------------------------------------------- keys that no request names

  /** Whether the user may read a key of this name in some database. */
  public boolean allowRead(Bytes key) {
    return all().anyMatch(reads(key));
  }

  /** Whether the user may read a key with some command, and so know that it exists. */
  public boolean allowRead(int database, Bytes key) {
    return in(database).anyMatch(reads(key));
  }

  /** Whether a command that is running may show the value of a key. */
  public boolean allowRead(int database, Bytes key, Usage command) {
    return in(database, command).anyMatch(reads(key));
  }

  /** Whether a command that is running may show the values of all keys. */
  public boolean allowReadOfAll(int database, Usage command) {
    return in(database, command).anyMatch(Selector::allowsReadOfAll);
  }

  /** Whether this command may show the values of all keys in all databases. */
  public boolean allowReadOfAll(Usage command) {
    return all()
        .filter(selector -> selector.databases().allowsAll() && selector.commands().allow(command))
        .anyMatch(Selector::allowsReadOfAll);
  }

  private Stream<Selector> in(int database) {
    return all().filter(selector -> selector.databases().allows(database));
  }

  /** A sole selector has allowed the command, or it would not run. */
  Stream<Selector> in(int database, Usage command) {
    return in(database).filter(each -> others.isEmpty() || each.commands().allow(command));
  }

  private static Predicate<Selector> reads(Bytes key) {
    return selector -> selector.allows(new KeyUse(key, EnumSet.of(KeyAccess.READ)));
  }

  @Override
  public String toString() {
    return main + others.stream().map(other -> " (" + other + ")").collect(Collectors.joining());
  }
}
