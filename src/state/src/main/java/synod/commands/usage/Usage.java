package synod.commands.usage;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.RefusalCode;

/**
 * All that is known about a command without running it.
 *
 * @param name in lower case; a subcommand begins with its parent: {@code synod lock}
 * @param arity the number of arguments, including the name; negative for a minimum
 * @param event the name of its changes in keyspace notifications
 * @param claim empty if it takes no lock
 * @param blocking empty if it never waits
 */
public record Usage(
    String name,
    int arity,
    Kind kind,
    Keys keys,
    String summary,
    String event,
    Rights rights,
    Set<Trait> traits,
    Optional<LockClaim.Finder> claim,
    Optional<Blocking> blocking) {
  /** What a command does to the store. */
  public enum Kind {
    READ("readonly"),
    /** A write that may add data. It is refused while memory or disk is short. */
    ADD("write"),
    /** A write that adds nothing, or little. */
    REMOVE("write"),
    /** The next request of the connection starts after this one has ended. */
    EXCLUSIVE("noscript"),
    /** The server answers without the replicated store. */
    LOCAL("fast");

    private final String flag;

    Kind(String flag) {
      this.flag = flag;
    }

    /** The flag in replies of {@code COMMAND}. */
    public String flag() {
      return flag;
    }

    public boolean isWrite() {
      return this == ADD || this == REMOVE;
    }
  }

  /**
   * What a user needs to run a command.
   *
   * @param categories a rule may name any of them; empty for a command that only has subcommands
   */
  public record Rights(
      Set<Category> categories,
      KeyAccess.OfKeys keys,
      Channels channels,
      NamedDatabases databases) {}

  /** The arguments of a request that name channels of messages. */
  public enum Channels {
    NONE,
    FIRST,
    ALL,
    /** All arguments are patterns of channels. */
    PATTERNS
  }

  /** A command in no category, whose access to keys follows from its kind. */
  public Usage(String name, int arity, Kind kind, Keys keys, String summary) {
    this(
        name,
        arity,
        kind,
        keys,
        summary,
        name,
        new Rights(
            EnumSet.noneOf(Category.class),
            kind.isWrite() ? KeyAccess.READS_AND_WRITES : KeyAccess.READS,
            Channels.NONE,
            NamedDatabases.NONE),
        EnumSet.noneOf(Trait.class),
        Optional.empty(),
        Optional.empty());
  }

  /** Adds the command to categories, and to those that follow from them. */
  public Usage in(Category... categories) {
    Set<Category> all = EnumSet.noneOf(Category.class);
    all.addAll(rights.categories());
    all.remove(Category.SLOW);
    all.addAll(Arrays.asList(categories));
    return withRights(
        new Rights(
            Category.complete(all, kind), rights.keys(), rights.channels(), rights.databases()));
  }

  /** The same command without {@link Category#FAST}. */
  public Usage slow() {
    Set<Category> rest = EnumSet.copyOf(rights.categories());
    rest.remove(Category.FAST);
    return withRights(new Rights(rest, rights.keys(), rights.channels(), rights.databases())).in();
  }

  public boolean isIn(Category category) {
    return rights.categories().contains(category);
  }

  public Usage accesses(KeyAccess.OfKeys access) {
    return withRights(
        new Rights(rights.categories(), access, rights.channels(), rights.databases()));
  }

  /** A command for channels, and in {@link Category#PUBSUB}. */
  public Usage on(Channels channels) {
    return withRights(new Rights(rights.categories(), rights.keys(), channels, rights.databases()))
        .in(Category.PUBSUB);
  }

  public Usage uses(NamedDatabases databases) {
    return withRights(new Rights(rights.categories(), rights.keys(), rights.channels(), databases));
  }

  private Usage withRights(Rights others) {
    return new Usage(name, arity, kind, keys, summary, event, others, traits, claim, blocking);
  }

  Usage withEvent(String other) {
    return new Usage(name, arity, kind, keys, summary, other, rights, traits, claim, blocking);
  }

  /** The same command with only its least number of arguments. */
  public Usage withoutOptions() {
    return new Usage(name, -arity, kind, keys, summary, event, rights, traits, claim, blocking);
  }

  /** The same command under another name. */
  public Usage named(String other) {
    return new Usage(other, arity, kind, keys, summary, event, rights, traits, claim, blocking);
  }

  public Usage with(Trait... more) {
    Set<Trait> all = EnumSet.copyOf(traits);
    all.addAll(Arrays.asList(more));
    return new Usage(name, arity, kind, keys, summary, event, rights, all, claim, blocking);
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  Usage claiming(LockClaim.Finder lock) {
    return new Usage(
        name, arity, kind, keys, summary, event, rights, traits, Optional.of(lock), blocking);
  }

  Usage waiting(Blocking how) {
    return new Usage(
            name, arity, kind, keys, summary, event, rights, traits, claim, Optional.of(how))
        .in(Category.BLOCKING);
  }

  // ---------------------------------------------------------------- requests

  public boolean accepts(int arguments) {
    return arity >= 0 ? arguments == arity : arguments >= -arity;
  }

  /** Checks the number of the arguments and the length of the keys. */
  public void check(Arguments arguments, int maxKeyBytes) {
    if (!accepts(arguments.size())) {
      throw wrongArity();
    }
    int last = keys.lastOf(arguments);
    for (int i = keys.first(); i > 0 && i <= last; i += keys.step()) {
      checkKey(arguments.get(i), maxKeyBytes);
    }
    if (keys.haveMovableTarget() || keys == Keys.COMPARED) {
      List<Bytes> all = keys.of(arguments);
      // The last permit has the longest name.
      (keys.areManyImplied(arguments) ? List.of(all.getLast()) : all)
          .forEach(key -> checkKey(key, maxKeyBytes));
    }
  }

  private static void checkKey(Bytes key, int maxBytes) {
    if (key.size() > maxBytes) {
      throw RefusalCode.LONG_KEY.error(key.size(), maxBytes);
    }
  }

  /** The error of Redis for a wrong number of arguments. */
  public CommandError wrongArity() {
    return CommandError.of(
        "wrong number of arguments for '" + name.replace(' ', '|') + "' command");
  }
}
