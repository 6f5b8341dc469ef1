package synod.commands;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import synod.base.Bytes;
import synod.base.Rules;

/** A reply in the types of RESP, independent of its version. */
public sealed interface Reply {
  Reply OK = new Simple("OK");
  Reply NIL = new Nil();

  /** There is nothing, where else an array would be. RESP2 has two kinds of nil. */
  Reply NO_ARRAY = new NoArray();

  /** No byte is written for it. */
  Reply NOTHING = new Sequence(List.of());

  /**
   * A read has met a key that is due, and that no slot has ended yet. The read has to run again
   * after the next slot. No client gets this reply.
   */
  Reply NEEDS_SLOT = new NeedsSlot();

  /** A script that only reads is too long for the event loop. No client gets this reply. */
  Reply NEEDS_TRIAL = new NeedsTrial();

  record Simple(String text) implements Reply {}

  /**
   * An error.
   *
   * @param text begins with its code, such as ERR
   * @param refusal is stored in place of the text, and scripts see it
   */
  record Failure(String text, Optional<Refusal> refusal) implements Reply {
    public Failure(String text) {
      this(text, Optional.empty());
    }

    /** Whether the error begins with this code, such as {@code OOM}. */
    public boolean hasCode(String code) {
      return text.startsWith(code + " ");
    }
  }

  record Int(long value) implements Reply {}

  record Bulk(Bytes bytes) implements Reply {}

  /**
   * Text for people. RESP2 has no such type and gets a bulk string.
   *
   * @param format three bytes, such as {@code txt}
   */
  record Verbatim(Bytes format, Bytes text) implements Reply {
    private static final Bytes PLAIN = Bytes.utf8("txt");

    public Verbatim(String text) {
      this(PLAIN, Bytes.utf8(text));
    }
  }

  /** RESP2 has no such type and gets an integer. */
  record Bool(boolean value) implements Reply {}

  /** An integer of any length, as text. RESP2 has no such type and gets a bulk string. */
  record BigNumber(Bytes digits) implements Reply {}

  record Nil() implements Reply {}

  record NoArray() implements Reply {}

  record NeedsSlot() implements Reply {}

  record NeedsTrial() implements Reply {}

  record Array(List<Reply> items) implements Reply {}

  /** A set. RESP2 has no such type and gets an array. */
  record Members(List<Reply> items) implements Reply {}

  /** Pairs: key, value, key, value. In RESP2 they are one flat array. */
  record Tuples(List<Reply> flat) implements Reply {}

  /** A floating-point number. RESP2 has no such type and gets a bulk string. */
  record Real(double value) implements Reply {}

  /** A {@link Real} whose command has chosen the digits. */
  record RealText(Bytes digits) implements Reply {}

  /** A map: key, value, key, value. RESP2 has no such type and gets an array. */
  record Pairs(List<Reply> flat) implements Reply {}

  /** A map like {@link Pairs}, of which RESP2 gets an array for each key with its value. */
  record ByKey(List<Reply> flat) implements Reply {}

  /** A message without a request. RESP2 has no such type and gets the last item alone. */
  record Push(List<Reply> items) implements Reply {}

  /** A message to a subscriber. RESP2 has no such type and gets an array. */
  record Message(List<Reply> items) implements Reply {}

  /** Several replies to one request, one after the other. */
  record Sequence(List<Reply> replies) implements Reply {}

  /** A reply that is read when the client can receive it, so that it does not wait in memory. */
  record Deferred(Supplier<Reply> read) implements Reply {}

  /**
   * A read that takes long. It sees a frozen state, so any thread may run it.
   *
   * @param frozenBytes the memory that only the frozen state keeps by now
   */
  record Slow(Supplier<Reply> read, LongSupplier frozenBytes) implements Reply {}

  /** A slow read that chooses its own thread. {@code start} takes the callback for the reply. */
  record Pending(Consumer<Consumer<Reply>> start) implements Reply {}

  /** 1 for true, 0 for false. */
  static Reply of(boolean value) {
    return new Int(value ? 1 : 0);
  }

  /** Nil if there is no value. */
  static Reply of(Optional<Bytes> value) {
    return value.isPresent() ? new Bulk(value.get()) : NIL;
  }

  static Reply array(Reply... items) {
    return new Array(List.of(items));
  }

  static Reply text(String text) {
    return new Bulk(Bytes.utf8(text));
  }

  static Reply error(String text) {
    return new Failure("ERR " + text);
  }

  static Reply texts(List<String> texts) {
    List<Reply> items = new ArrayList<>(texts.size());
    texts.forEach(each -> items.add(text(each)));
    return new Array(items);
  }

  static Reply fields(Map<String, String> fields) {
    return pairs(fields, Reply::text);
  }

  /** A map from names to the replies for their values. */
  static <T> Reply pairs(Map<String, T> fields, Function<T, Reply> reply) {
    List<Reply> flat = new ArrayList<>(2 * fields.size());
    fields.forEach((name, value) -> {
      flat.add(text(name));
      flat.add(reply.apply(value));
    });
    return new Pairs(flat);
  }

  /** Items of an aggregate that are read when they are asked for. */
  abstract class LazyItems extends AbstractList<Reply> {
    /** The most bytes that are in memory at a time. */
    public abstract long memory();
  }

  /** The items of an aggregate; none for other replies. */
  static List<Reply> itemsOf(Reply reply) {
    return switch (reply) {
      case Array array -> array.items();
      case Pairs map -> map.flat();
      case Members set -> set.items();
      case Tuples tuples -> tuples.flat();
      case ByKey values -> values.flat();
      case Message message -> message.items();
      case Sequence sequence -> sequence.replies();
      case Push push -> push.items();
      default -> List.of();
    };
  }

  /** About how many bytes a reply keeps in memory until it is written. */
  static long memoryOf(Reply reply) {
    if (reply instanceof Bulk bulk) {
      return (long) Rules.NEWEST.prices().heap().replyItem() + bulk.bytes().size();
    }
    if (reply instanceof Verbatim verbatim) {
      return verbatim.text().size();
    }
    List<Reply> items = itemsOf(reply);
    if (items instanceof LazyItems lazy) {
      return lazy.memory();
    }
    long bytes = Rules.NEWEST.prices().heap().replyItem();
    if (items instanceof EncodedStrings strings) {
      return bytes * (1 + strings.size()) + strings.stringBytes();
    }
    for (int i = 0; i < items.size(); i++) {
      bytes += memoryOf(items.get(i));
    }
    return bytes;
  }
}
