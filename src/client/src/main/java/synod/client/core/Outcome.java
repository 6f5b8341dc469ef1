package synod.client.core;

import java.util.List;
import synod.client.core.Replies.Failure;

/** The end of a request (rule 19). */
public sealed interface Outcome {
  static Outcome closed() {
    return new NotDone("the client is closed", true);
  }

  /** The text for exceptions and logs. */
  String reason();

  /** Whether a wait without a deadline ends with this failure, instead of retrying. */
  default boolean isPermanent() {
    return false;
  }

  /** For a transaction: the first error of one of its commands, or else this outcome. */
  default Outcome ofAllCommands() {
    if (this instanceof Done(List<?> replies, _)) {
      for (Object reply : replies) {
        if (reply instanceof Failure failure) {
          return new Refused(failure);
        }
      }
    }
    return this;
  }

  /** The request took effect no earlier than {@code sentAt}, a {@link Moment#elapsed} time. */
  record Done(Object reply, long sentAt) implements Outcome {
    @Override
    public String reason() {
      return "done";
    }
  }

  /** The store has answered with an error, and the request had no effect. */
  record Refused(Failure failure) implements Outcome {
    @Override
    public String reason() {
      return failure.text();
    }

    @Override
    public boolean isPermanent() {
      return failure.isPermanent();
    }
  }

  /** The client has given up a request that had no effect. */
  record NotDone(String reason, boolean isPermanent) implements Outcome {}

  /** The request may have taken effect, or may still do so. */
  record Unknown(String reason) implements Outcome {}
}
