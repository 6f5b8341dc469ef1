package synod.acl;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import synod.acl.Denial.Reason;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Usage;

/** Commands, with the keys, channels and databases that they may use. */
public record Selector(
    CommandRules commands, List<KeyPattern> keys, List<String> channels, DatabaseRule databases) {
  static final Selector NONE =
      new Selector(CommandRules.NONE, List.of(), List.of(), DatabaseRule.ALL);
  static final Selector ALL =
      new Selector(
          CommandRules.ALL, List.of(KeyPattern.ALL), List.of(KeyPattern.ANY), DatabaseRule.ALL);

  /**
   * A reason without the name of the user.
   *
   * @param passed so many keys or channels of the request were allowed
   */
  record Denied(Reason reason, String object, int passed) {}

  Selector with(CommandRules others) {
    return new Selector(others, keys, channels, databases);
  }

  Selector withKeys(List<KeyPattern> others) {
    return new Selector(commands, others, channels, databases);
  }

  Selector withChannels(List<String> others) {
    return new Selector(commands, keys, others, databases);
  }

  Selector with(DatabaseRule other) {
    return new Selector(commands, keys, channels, other);
  }

  boolean hasAllKeys() {
    return keys.contains(KeyPattern.ALL);
  }

  boolean hasAllChannels() {
    return channels.contains(KeyPattern.ANY);
  }

  boolean allowsReadOfAll() {
    return keys.stream()
        .anyMatch(
            each -> each.glob().equals(KeyPattern.ANY) && each.access().contains(KeyAccess.READ));
  }

  // ---------------------------------------------------------------- requests

  Optional<Denied> check(User.Request request) {
    return databases
        .check(request)
        .or(() -> checkCommand(request))
        .or(() -> checkKeys(request.usage(), request.arguments()))
        .or(() -> checkChannels(request.usage().rights().channels(), request.arguments()));
  }

  private Optional<Denied> checkCommand(User.Request request) {
    return commands.allow(request)
        ? Optional.empty()
        : Optional.of(new Denied(Reason.COMMAND, request.command(), 0));
  }

  private Optional<Denied> checkKeys(Usage usage, Arguments arguments) {
    if (hasAllKeys()) {
      return Optional.empty();
    }
    List<KeyUse> uses = KeyUse.of(usage, arguments);
    return IntStream.range(0, uses.size())
        .filter(i -> !allows(uses.get(i)))
        .mapToObj(i -> new Denied(Reason.KEY, Arguments.quoted(uses.get(i).key()), i))
        .findFirst();
  }

  boolean allows(KeyUse use) {
    return keys.stream().anyMatch(each -> each.allows(use.key(), use.access()));
  }

  private Optional<Denied> checkChannels(Usage.Channels which, Arguments arguments) {
    List<Bytes> asked =
        switch (which) {
          case NONE -> List.of();
          case FIRST -> List.of(arguments.get(1));
          case ALL, PATTERNS -> arguments.from(1);
        };
    return IntStream.range(0, asked.size())
        .filter(i -> !allowsChannel(asked.get(i), which == Usage.Channels.PATTERNS))
        .mapToObj(i -> new Denied(Reason.CHANNEL, Arguments.quoted(asked.get(i)), i))
        .findFirst();
  }

  /**
   * As in Redis, a client may subscribe to a pattern only if a rule has the very same one: whether
   * one pattern contains another is hard to say.
   */
  private boolean allowsChannel(Bytes channel, boolean isPattern) {
    return hasAllChannels()
        || (isPattern
            ? channels.contains(channel.utf8())
            : channels.stream().anyMatch(pattern -> KeyPattern.matches(pattern, channel)));
  }

  // ---------------------------------------------------------------- text

  /** For example {@code +@all -@dangerous}. */
  public String commandRules() {
    return commands.toString();
  }

  /** For example {@code ~app:*}. */
  public String keyRules() {
    return keys.stream().map(KeyPattern::toString).collect(Collectors.joining(" "));
  }

  public String channelRules() {
    return channels.stream().map(pattern -> "&" + pattern).collect(Collectors.joining(" "));
  }

  /** Empty if all databases are allowed. */
  public String databaseRules() {
    return databases.toString();
  }

  @Override
  public String toString() {
    String reset = hasAllChannels() ? "" : "resetchannels";
    return Stream.of(keyRules(), reset, channelRules(), databaseRules(), commandRules())
        .filter(rule -> !rule.isEmpty())
        .collect(Collectors.joining(" "));
  }
}
