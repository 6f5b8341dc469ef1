package synod.client.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;

/**
 * The values that a replica sends: a {@link Long}, a {@code byte[]}, a {@code List}, a {@link
 * Failure}, a {@link Push}, or {@link #NIL}.
 */
public final class Replies {
  public static final Object NIL = Optional.empty();

  private Replies() {}

  /** An error reply. Its first word is its code. */
  public record Failure(String text) {
    boolean is(String code) {
      return text.equals(code) || text.startsWith(code + " ");
    }

    /** The replica asks for the same request again. */
    boolean asksForRetry() {
      return is("BUSY") || is("UNKNOWN");
    }

    /** The replica does not let this client in. */
    boolean deniesAccess() {
      return is("NOAUTH") || is("WRONGPASS") || is("DENIED");
    }

    /** Redis gives this error no code, so its whole text is part of the protocol. */
    boolean isAboutMaxClients() {
      return text.equals("ERR max number of clients reached");
    }

    /** A mistake of the application or of its rights, which no retry will mend. */
    boolean isPermanent() {
      return deniesAccess() || is("NOPERM") || is("WRONGTYPE") || is("ERR");
    }
  }

  /** A message without a request, or the confirmation of a watch. */
  public record Push(List<Object> items) {
    String kind() {
      return text(0);
    }

    String text(int index) {
      return Replies.text(items.get(index));
    }

    long number(int index) {
      return (Long) items.get(index);
    }

    boolean isConfirmation() {
      return kind().equals("watch") || kind().equals("unwatch");
    }
  }

  static String text(Object bytes) {
    return new String((byte[]) bytes, UTF_8);
  }
}
