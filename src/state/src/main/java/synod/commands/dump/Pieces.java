package synod.commands.dump;

import static synod.commands.dump.PayloadInput.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import synod.base.Bytes;
import synod.commands.Lifetime;
import synod.commands.Reals;

/**
 * Gathers the elements of a list, set, sorted set or hash, and hands them on: in pieces from a
 * file, and all at once from a payload. A value uses only one of the collections.
 */
final class Pieces<E extends Exception> {
  /** A piece of a file ends when it has more elements or bytes. */
  private static final int PIECE_ELEMENTS = 512;

  private static final int PIECE_BYTES = 256 << 10;

  private final ValueInput in;
  private final RdbItem.Parts<E> parts;
  private List<Bytes> items = new ArrayList<>();
  private Set<Bytes> members = new LinkedHashSet<>();
  private Map<Bytes, Double> scores = new LinkedHashMap<>();
  private Map<Bytes, Bytes> fields = new LinkedHashMap<>();
  private Map<Bytes, Long> expiries = new LinkedHashMap<>();
  private int count;
  private long bytes;
  private boolean hasRepeat;

  Pieces(ValueInput in, RdbItem.Parts<E> parts) {
    this.in = in;
    this.parts = parts;
  }

  static double score(Bytes text) {
    return Reals.parse(text).orElseThrow(PayloadInput::malformed);
  }

  void addItems(List<Bytes> more) throws E {
    for (Bytes item : more) {
      added(items.add(item), item.size());
    }
  }

  void addMembers(List<Bytes> more) throws E {
    for (Bytes member : more) {
      added(members.add(member), member.size());
    }
  }

  void addScores(List<Bytes> pairs) throws E {
    check(pairs.size() % 2 == 0);
    for (int i = 0; i < pairs.size(); i += 2) {
      addScore(pairs.get(i), score(pairs.get(i + 1)));
    }
  }

  void addScore(Bytes member, double score) throws E {
    check(!Double.isNaN(score));
    added(scores.put(member, score) == null, member.size());
    checkDistinct();
  }

  void addFields(List<Bytes> pairs) throws E {
    check(pairs.size() % 2 == 0);
    for (int i = 0; i < pairs.size(); i += 2) {
      addField(pairs.get(i), pairs.get(i + 1));
    }
  }

  void addField(Bytes field, Bytes value) throws E {
    added(fields.put(field, value) == null, (long) field.size() + value.size());
  }

  /** {@code time} is in ms since 1970, and empty if the field does not expire. */
  void addField(Bytes field, Bytes value, OptionalLong time) throws E {
    if (time.isPresent()) {
      check(time.getAsLong() >= 0);
      expiries.put(field, Math.min(time.getAsLong(), Lifetime.NEVER - 1));
    }
    addField(field, value);
    checkDistinct();
  }

  private void added(boolean isNew, long size) throws E {
    hasRepeat |= !isNew;
    count++;
    bytes += size;
    if (in instanceof RdbInput && (count > PIECE_ELEMENTS || bytes > PIECE_BYTES)) {
      flush();
    }
  }

  /**
   * Elements that were too long are all empty, so they may repeat. A refused payload is charged for
   * what was read, so the moment of this check is part of the level.
   */
  private void checkDistinct() {
    check(!hasRepeat || in.isIncomplete());
  }

  /** Hands on what is left. */
  void flush() throws E {
    checkDistinct();
    if (count == 0) {
      return;
    }
    parts.accept(in.isIncomplete() ? new RdbItem.TooLong() : new RdbItem.Elements(piece()));
    items = new ArrayList<>();
    members = new LinkedHashSet<>();
    scores = new LinkedHashMap<>();
    fields = new LinkedHashMap<>();
    expiries = new LinkedHashMap<>();
    count = 0;
    bytes = 0;
  }

  private Dumped piece() {
    if (!items.isEmpty()) {
      return new Dumped.Items(items);
    }
    if (!members.isEmpty()) {
      return new Dumped.Members(members);
    }
    return scores.isEmpty() ? new Dumped.Fields(fields, expiries) : new Dumped.Scores(scores);
  }
}
