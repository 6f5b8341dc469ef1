package synod.commands.types;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.commands.Database;
import synod.commands.Database.Elements;
import synod.commands.Decimal;
import synod.commands.MemoryLimit;

/** Combines sets. The result has the order that Redis gives it, where that is certain. */
public enum SetOperation implements SetCommands.Combiner {
  UNION,
  INTERSECTION,
  DIFFERENCE;

  /** A difference reads a set as a whole if the first one is this many times larger. */
  private static final int MUCH_LARGER = 8;

  @Override
  public List<Bytes> apply(List<Bytes> keys, Database database) {
    MemoryLimit limit = MemoryLimit.ofWork(database);
    // A repeated key changes no result, and a request could name a large set thousands of times.
    Stream<Bytes> others =
        keys.stream()
            .skip(1)
            .distinct()
            .filter(key -> this == DIFFERENCE || !key.equals(keys.get(0)));
    List<Elements> sets =
        Stream.concat(Stream.of(keys.get(0)), others).map(key -> set(key, database)).toList();
    return switch (this) {
      case UNION -> union(sets, limit);
      case INTERSECTION -> intersection(sets, limit);
      case DIFFERENCE -> difference(sets, limit);
    };
  }

  private static Elements set(Bytes key, Database database) {
    return database.key(key).members();
  }

  public static List<Bytes> list(Elements set, MemoryLimit limit) {
    return filter(set, member -> true, limit);
  }

  private static List<Bytes> filter(Elements set, Predicate<Bytes> isWanted, MemoryLimit limit) {
    List<Bytes> found = new ArrayList<>();
    set.scanNames(
        Bytes.EMPTY, member -> !isWanted.test(member) || (limit.add(member) && found.add(member)));
    return found;
  }

  private static List<Bytes> union(List<Elements> sets, MemoryLimit limit) {
    List<Bytes> all = new ArrayList<>();
    sets.forEach(set -> all.addAll(list(set, limit)));
    return sets.stream().allMatch(Elements::isSorted) ? merged(all) : inOrderOfArrival(all);
  }

  /** Redis gathers a union in a new set, which sorts its members while all are integers. */
  private static List<Bytes> inOrderOfArrival(List<Bytes> all) {
    List<Bytes> distinct = new ArrayList<>(new LinkedHashSet<>(all));
    long integers =
        distinct.stream().map(Decimal::parse).takeWhile(OptionalLong::isPresent).count();
    distinct
        .subList(0, (int) integers)
        .sort(Comparator.comparingLong(member -> Decimal.parse(member).orElseThrow()));
    return distinct;
  }

  /** The sort only merges, since the members of each set are in order. */
  private static List<Bytes> merged(List<Bytes> all) {
    Collections.sort(all);
    List<Bytes> distinct = new ArrayList<>();
    for (Bytes member : all) {
      if (distinct.isEmpty() || !distinct.getLast().equals(member)) {
        distinct.add(member);
      }
    }
    return distinct;
  }

  /** Looks the members of the smallest set up in the others. */
  private static List<Bytes> intersection(List<Elements> sets, MemoryLimit limit) {
    List<Elements> bySize = sets.stream().sorted(Comparator.comparingLong(Elements::size)).toList();
    List<Elements> others = bySize.subList(1, bySize.size());
    return filter(
        bySize.get(0), member -> others.stream().allMatch(set -> has(set, member)), limit);
  }

  /** Each further set costs a multiple of its own size at most, and of that of the first one. */
  private static List<Bytes> difference(List<Elements> sets, MemoryLimit limit) {
    Elements first = sets.get(0);
    Set<Bytes> excluded = new TreeSet<>();
    List<Elements> large = new ArrayList<>();
    for (Elements other : sets.subList(1, sets.size())) {
      if (other.size() * MUCH_LARGER < first.size()) {
        excluded.addAll(list(other, limit));
      } else {
        large.add(other);
      }
    }
    return filter(
        first,
        member -> !excluded.contains(member) && large.stream().noneMatch(set -> has(set, member)),
        limit);
  }

  private static boolean has(Elements set, Bytes member) {
    return set.get(member).isPresent();
  }
}
