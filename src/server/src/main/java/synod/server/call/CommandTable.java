package synod.server.call;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.usage.Usage;

/** Commands by name. Names are case-insensitive. */
public final class CommandTable {
  private static final int MAX_ARGUMENT_BYTES = 128;

  public static final int MAX_ARGUMENTS = 32;

  /** Commands of Redis with a password after their first argument, which some port lacks. */
  private static final Set<String> WITH_SECRETS = Set.of("migrate", "acl", "config");

  private final TreeMap<String, CommandSpec> specs = new TreeMap<>();

  /** An index of the lower-case and upper-case names, for the lookup of each request. */
  private final Map<Bytes, CommandSpec> byName = new HashMap<>();

  public void add(List<CommandSpec> more) {
    for (CommandSpec spec : more) {
      specs.put(spec.usage().name(), spec);
      byName.put(Bytes.utf8(spec.usage().name()), spec);
      byName.put(Bytes.utf8(spec.usage().name().toUpperCase(Locale.ROOT)), spec);
    }
  }

  public void addBelow(String parent, List<CommandSpec> more) {
    find(Bytes.utf8(parent)).flatMap(CommandSpec::subcommands).orElseThrow().add(more);
  }

  public Optional<CommandSpec> find(Bytes name) {
    CommandSpec spec = byName.get(name);
    return Optional.ofNullable(spec != null ? spec : byName.get(Arguments.lowerCase(name)));
  }

  public Collection<CommandSpec> all() {
    return specs.values();
  }

  /** All commands, and their subcommands as {@code client|list}. */
  public Map<String, CommandSpec> withSubcommands() {
    Map<String, CommandSpec> all = new TreeMap<>(specs);
    for (CommandSpec parent : specs.values()) {
      parent.below().forEach(sub -> all.put(sub.name(), sub));
    }
    return all;
  }

  /** The names in {@link #withSubcommands} that match. The filter sees a subcommand's full name. */
  public List<String> names(Predicate<Usage> isWanted) {
    return withSubcommands().entrySet().stream()
        .filter(each -> isWanted.test(each.getValue().usage().named(each.getKey())))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The statistics of the commands that were used since the last reset, by the same names. */
  public Map<String, CommandStats> stats() {
    Map<String, CommandStats> all = new TreeMap<>();
    specs.forEach((name, parent) -> {
      putIfUsed(all, name, parent.stats());
      parent.below().forEach(sub -> putIfUsed(all, sub.name(), sub.stats()));
    });
    return all;
  }

  private static void putIfUsed(Map<String, CommandStats> all, String name, CommandStats stats) {
    if (stats.calls() + stats.scripted() + stats.rejected() > 0) {
      all.put(name, stats);
    }
  }

  /** The error of Redis for an unknown command. Programs log it, so it repeats no password. */
  public static String unknown(List<Bytes> arguments) {
    boolean hasSecrets = WITH_SECRETS.contains(Arguments.lowerCase(arguments.get(0)).utf8());
    String quoted =
        arguments.stream()
            .skip(1)
            .limit(hasSecrets ? 1 : 8)
            .map(argument -> "'" + Arguments.quoted(argument) + "' ")
            .collect(Collectors.joining());
    return "unknown command '"
        + Arguments.quoted(arguments.get(0))
        + "', with args beginning with: "
        + quoted;
  }

  /** The beginning of a command, at most 32 arguments of 128 bytes, as in the slow log of Redis. */
  public static List<Bytes> truncate(List<Bytes> arguments) {
    List<Bytes> kept = new ArrayList<>();
    int count = arguments.size() > MAX_ARGUMENTS ? MAX_ARGUMENTS - 1 : arguments.size();
    arguments.subList(0, count).forEach(argument -> kept.add(truncate(argument.array())));
    if (count < arguments.size()) {
      kept.add(Bytes.utf8("... (" + (arguments.size() - count) + " more arguments)"));
    }
    return kept;
  }

  private static Bytes truncate(byte[] argument) {
    if (argument.length <= MAX_ARGUMENT_BYTES) {
      return Bytes.of(argument);
    }
    byte[] note =
        ("... (" + (argument.length - MAX_ARGUMENT_BYTES) + " more bytes)")
            .getBytes(StandardCharsets.UTF_8);
    byte[] all = Arrays.copyOf(argument, MAX_ARGUMENT_BYTES + note.length);
    System.arraycopy(note, 0, all, MAX_ARGUMENT_BYTES, note.length);
    return Bytes.of(all);
  }
}
