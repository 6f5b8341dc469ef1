package synod.commands.combine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import synod.base.Bytes;
import synod.commands.Database;
import synod.commands.Database.SortedSet.MemberVisitor;
import synod.commands.MemoryLimit;
import synod.commands.WorkLimit;
import synod.commands.types.SortedSetCommands.Scored;

/** Computes one union, intersection or difference of sorted sets. */
final class Combination {
  private static final Comparator<Scored> ORDER =
      Comparator.comparingDouble((Scored each) -> each.score() + 0.0).thenComparing(Scored::member);

  private final MemoryLimit memory;
  private final Map<Bytes, Double> scores = new LinkedHashMap<>();
  private final List<Input> inputs;
  private final Aggregate aggregate;
  private final WorkLimit work;

  /** An operand whose scores are multiplied by a weight. */
  record Input(Operand operand, double weight) {}

  /** Makes one score of two. Redis takes 0 for a sum that is no number. */
  enum Aggregate {
    SUM,
    MIN,
    MAX,
    /** Each set that has the member adds its weight, whatever the score is. */
    COUNT;

    double weighed(double score, Input input) {
      return this == COUNT ? input.weight() : score * input.weight();
    }

    double of(double first, double second) {
      return switch (this) {
        case SUM, COUNT -> orZero(first + second);
        case MIN -> second < first ? second : first;
        case MAX -> second > first ? second : first;
      };
    }
  }

  Combination(List<Input> inputs, Aggregate aggregate, WorkLimit work, Database database) {
    this.memory = MemoryLimit.ofScored(database);
    this.inputs = inputs;
    this.aggregate = aggregate;
    this.work = work;
  }

  private static double orZero(double score) {
    return Double.isNaN(score) ? 0 : score;
  }

  /** Sums of doubles depend on their order. Redis adds the scores of smaller sets first. */
  private List<Input> bySize() {
    return inputs.stream().sorted(Comparator.comparingLong(each -> each.operand().size())).toList();
  }

  List<Scored> union() {
    for (Input input : bySize()) {
      input
          .operand()
          .scan((member, score) -> gather(member, orZero(aggregate.weighed(score, input))));
    }
    return sorted();
  }

  List<Scored> intersection() {
    intersect(this::gather);
    return sorted();
  }

  /** The size of the intersection, or {@code most} if that is less. */
  long countCommon(long most) {
    long[] count = {0};
    intersect((member, score) -> ++count[0] < most);
    return count[0];
  }

  /** Looks the members of the smallest set up in the others. */
  private void intersect(MemberVisitor visitor) {
    List<Input> bySize = bySize();
    Input smallest = bySize.get(0);
    List<Input> others = bySize.subList(1, bySize.size());
    MemberVisitor lookUp =
        (member, own) -> {
          double score = orZero(aggregate.weighed(own, smallest));
          for (Input other : others) {
            work.check();
            OptionalDouble found = other.operand().score(member);
            if (found.isEmpty()) {
              return true;
            }
            score = aggregate.of(score, aggregate.weighed(found.getAsDouble(), other));
          }
          return visitor.visit(member, score);
        };
    smallest.operand().scan(lookUp);
  }

  /** Each further set costs its own size, or that of the result if that is less. */
  List<Scored> difference() {
    inputs.get(0).operand().scan(this::gather);
    for (Input input : inputs.subList(1, inputs.size())) {
      Operand other = input.operand();
      if (other.size() < scores.size()) {
        other.scan((member, score) -> {
          scores.remove(member);
          return work.spend(work.prices().steps().gatheredMember());
        });
      } else {
        scores.keySet().removeIf(member -> work.check() && other.score(member).isPresent());
      }
    }
    return sorted();
  }

  private boolean gather(Bytes member, double score) {
    int before = scores.size();
    scores.merge(member, score, aggregate::of);
    return work.spend(work.prices().steps().gatheredMember())
        && (scores.size() == before || memory.add(member));
  }

  private List<Scored> sorted() {
    work.spendOnSorting(scores.size());
    List<Scored> result = new ArrayList<>(scores.size());
    scores.forEach((member, score) -> result.add(new Scored(member, score)));
    result.sort(ORDER);
    return result;
  }
}
