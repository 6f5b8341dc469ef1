package synod.client;

import synod.client.core.Outcome;

/** A request without a result. Its subclasses say whether it had an effect. */
public abstract sealed class SynodException extends RuntimeException
    permits NotDoneException, UnknownOutcomeException {
  private static final long serialVersionUID = 1;

  SynodException(String message) {
    super(message);
  }

  static SynodException of(Outcome failure) {
    if (failure instanceof Outcome.Unknown) {
      return new UnknownOutcomeException(failure.reason());
    }
    boolean isRefusal = failure instanceof Outcome.Refused;
    return new NotDoneException(
        failure.reason(), isRefusal ? ErrorCode.of(failure.reason()) : ErrorCode.OTHER);
  }
}
