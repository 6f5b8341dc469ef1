package synod.client.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import synod.client.core.Replies.Failure;

/** A request until it has an outcome. {@link Requests} changes its state. */
public final class Request {
  /** Renewals overtake the backlog of the application. All other requests keep their order. */
  static final Comparator<Request> SENDING_ORDER =
      Comparator.<Request>comparingInt(request -> request.kind.rank)
          .thenComparingLong(request -> request.id);

  final Kind kind;
  final List<byte[]> words;
  final long bytes;

  /** While this request is open, a replica that is silent for longer is replaced. */
  final long maxSilence;

  final Consumer<Outcome> listener;

  long id;
  long submittedAt;

  /** The generation of the {@link Session}, and the number in it; 0 before it is sent. */
  long session;

  long number;

  /** The estimated size of its reply. */
  long replyBytes;

  /** How many copies were sent that may take effect. */
  int copies;

  /** When the oldest copy was sent that may take effect: see {@link Outcome.Done}. */
  long sentAt;

  /** When the present replica first asked for a retry; the maximum if it has not. */
  long busySince = Long.MAX_VALUE;

  /** A numbered request takes effect once. Any other one may be repeated without harm. */
  enum Kind {
    /** Renews a lock. It needs no session, so it is the first request on a new connection. */
    LOCK_RENEWAL(0, false),
    /** Renews a position in the queue of a lock. */
    QUEUE_RENEWAL(1, true),
    QUERY(2, false),
    COMMAND(2, true);

    private final int rank;
    final boolean isNumbered;

    Kind(int rank, boolean isNumbered) {
      this.rank = rank;
      this.isNumbered = isNumbered;
    }

    boolean isRenewal() {
      return rank < QUERY.rank;
    }
  }

  Request(Kind kind, List<byte[]> words, long maxSilence, Consumer<Outcome> listener) {
    this.kind = kind;
    this.words = words;
    this.maxSilence = maxSilence;
    this.listener = listener;
    long sum = 0;
    for (byte[] word : words) {
      sum += word.length;
    }
    this.bytes = sum;
  }

  /** A request that changes nothing. */
  public static Request query(List<byte[]> words, Consumer<Outcome> listener) {
    return new Request(Kind.QUERY, words, Long.MAX_VALUE, listener);
  }

  /** A request that takes effect once. */
  public static Request command(List<byte[]> words, Consumer<Outcome> listener) {
    return new Request(Kind.COMMAND, words, Long.MAX_VALUE, listener);
  }

  /** Encodes texts and numbers, and copies arrays of bytes. More words can be added. */
  public static List<byte[]> words(Object... words) {
    List<byte[]> all = new ArrayList<>(words.length);
    for (Object word : words) {
      Objects.requireNonNull(word, "a key, a value or a command is null");
      all.add(word instanceof byte[] bytes ? bytes.clone() : word.toString().getBytes(UTF_8));
    }
    return all;
  }

  /** A text as the messages of the store name it: UTF-8 has '?' for each unpaired surrogate. */
  static String asStored(String text) {
    return Replies.text(text.getBytes(UTF_8));
  }

  /** The words that run several commands as one transaction. */
  @SafeVarargs
  public static List<byte[]> transaction(List<byte[]>... commands) {
    List<byte[]> all = words("SYNOD", "CALL");
    for (List<byte[]> command : commands) {
      all.addAll(words(command.size()));
      all.addAll(command);
    }
    return all;
  }

  boolean mayHaveEffect() {
    return kind.isNumbered && copies > 0;
  }

  /**
   * The session forgets answers that are large or old, also those of commands that were done. A
   * client that may not use sessions any more does not learn what became of an earlier copy.
   */
  Outcome outcomeOf(Object reply, long notBefore) {
    if (!(reply instanceof Failure failure)) {
      return new Outcome.Done(reply, notBefore);
    }
    // A denial of the carried command is in the log, and final.
    boolean mayNotAsk =
        failure.deniesAccess() || (failure.is("NOPERM") && failure.text().contains("'synod|do'"));
    if (failure.is("ANSWERLOST") || failure.is("FORGOTTEN")) {
      return new Outcome.Unknown("the answer got lost, and the repeat got: " + failure.text());
    }
    return mayNotAsk && kind.isNumbered && copies > 1
        ? new Outcome.Unknown(failure.text())
        : new Outcome.Refused(failure);
  }
}
