package synod.commands;

import java.util.Locale;
import java.util.Optional;

/** A command that cannot be done. Nothing has changed. */
public final class CommandError extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String text;
  private final transient Optional<Refusal> refusal;

  /** {@code text} begins with a code in capitals, like all errors of Redis. */
  public CommandError(String text) {
    this(text, Optional.empty());
  }

  CommandError(Refusal refusal) {
    this(refusal.sentence(), Optional.of(refusal));
  }

  private CommandError(String text, Optional<Refusal> refusal) {
    super(text, null, false, false);
    this.text = text;
    this.refusal = refusal;
  }

  /** An error with the code {@code ERR}. */
  public static CommandError of(String reason) {
    return new CommandError("ERR " + reason);
  }

  /** The same with a reason that {@link String#format} makes. */
  @SuppressWarnings("AnnotateFormatMethod") // the pure packages use no annotations of Error Prone
  public static CommandError formatted(String reason, Object... values) {
    return of(String.format(Locale.ROOT, reason, values));
  }

  /** The error that gives this reply. */
  public static CommandError of(Reply.Failure reply) {
    return new CommandError(reply.text(), reply.refusal());
  }

  public static CommandError wrongType() {
    return new CommandError("WRONGTYPE Operation against a key holding the wrong kind of value");
  }

  public static CommandError syntax() {
    return of("syntax error");
  }

  public static CommandError notAnInteger() {
    return of("value is not an integer or out of range");
  }

  public static CommandError tooLong() {
    return RefusalCode.LONG_STRING.error();
  }

  /** The time of day is unknown while the clocks of the replicas disagree. */
  public static CommandError noTimeOfDay() {
    return of(
        "the replicas' clocks do not agree on the time of day: give a time to live (EX, PX, EXPIRE,"
            + " PEXPIRE), or see 'clock' in SYNOD STATUS");
  }

  /** The reply as the present version words it, for a client. */
  public Reply reply() {
    return new Reply.Failure(text);
  }

  /** The reply within a slot. */
  public Reply.Failure reply(Dialect dialect) {
    return refusal.map(dialect::reply).orElseGet(() -> new Reply.Failure(text));
  }

  public Optional<Refusal> refusal() {
    return refusal;
  }

  public boolean is(RefusalCode code) {
    return refusal.isPresent() && refusal.get().code() == code;
  }

  public String text() {
    return text;
  }
}
