package synod.commands.usage;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import synod.commands.usage.Usage.Kind;

/**
 * Groups of commands that a rule for a user can name, such as {@code -@dangerous}. They have the
 * names and the commands of Redis 7, and {@link #OPERATOR} is new. Each command names its groups in
 * its line of a table.
 */
public enum Category {
  KEYSPACE,
  READ,
  WRITE,
  SET,
  SORTEDSET,
  LIST,
  HASH,
  STRING,
  BITMAP,
  HYPERLOGLOG,
  GEO,
  STREAM,
  PUBSUB,
  ADMIN,
  FAST,
  SLOW,
  BLOCKING,
  DANGEROUS,
  CONNECTION,
  TRANSACTION,
  SCRIPTING,
  /** The commands that control replicas. Redis has no such category. */
  OPERATOR;

  private static final Set<Category> OF_DATA =
      EnumSet.of(KEYSPACE, SET, SORTEDSET, HASH, STRING, LIST, STREAM, BITMAP, HYPERLOGLOG, GEO);

  /** The name after the {@code @} of a rule. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Finds a category by its name, without the {@code @}. */
  public static Optional<Category> find(String name) {
    return List.of(values()).stream().filter(category -> category.text().equals(name)).findFirst();
  }

  /** Puts commands into this group. */
  public List<RedisCommand> of(RedisCommand... commands) {
    return Arrays.stream(commands).map(command -> command.in(this)).toList();
  }

  /** The same for commands that the log knows from this level on. */
  public List<RedisCommand> since(int level, RedisCommand... commands) {
    return of(commands).stream().map(command -> command.since(level)).toList();
  }

  /**
   * Adds the groups that follow from others. Commands on data are in {@link #READ} or {@link
   * #WRITE} by their kind, and all that are not fast are slow.
   */
  static Set<Category> complete(Set<Category> groups, Kind kind) {
    Set<Category> all = EnumSet.copyOf(groups);
    if (!Collections.disjoint(all, OF_DATA)) {
      if (kind == Kind.READ && !all.contains(ADMIN)) {
        all.add(READ);
      } else if (kind.isWrite()) {
        all.add(WRITE);
      }
    }
    if (all.contains(OPERATOR)) {
      all.add(ADMIN);
    }
    if (all.contains(ADMIN)) {
      all.add(DANGEROUS);
    }
    if (!all.contains(FAST)) {
      all.add(SLOW);
    }
    return all;
  }
}
