package synod.commands;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * What one command may take of a replica. Each member announces its settings in the log, and the
 * least of each value applies.
 *
 * @param maxSteps the work of a script or a search; a step takes about 20 ns
 * @param maxReply the bytes of a reply that is in memory as a whole
 * @param maxMemory the bytes that a command gathers, or keeps to undo its changes
 * @param maxCode the bytes of all compiled libraries; scripts of {@code EVAL} keep a quarter as
 *     much
 * @param maxAnswer the bytes of an answer that a session keeps; it keeps four times as much in all
 */
public record CommandLimits(
    long maxSteps, long maxReply, long maxMemory, long maxCode, long maxAnswer) {
  public static final String STEPS = "commands.max-steps";
  public static final String REPLY = "commands.max-reply";
  public static final String MEMORY = "commands.max-memory";
  public static final String CODE = "commands.max-code";

  /** The limits of a log in which no member has announced any. */
  public static final CommandLimits INITIAL =
      new CommandLimits(Database.MAX_WORK, 8 << 20, 64 << 20);

  /** The defaults of the settings. */
  public static final CommandLimits DEFAULTS = new CommandLimits(25_000_000, 64 << 20, 256 << 20);

  /** With the default limits of code and answers. */
  public CommandLimits(long maxSteps, long maxReply, long maxMemory) {
    this(maxSteps, maxReply, maxMemory, 32 << 20, 16 << 10);
  }

  /** The bytes of the texts that only {@code EVAL} has loaded, and those of compiled scripts. */
  public long maxScripts() {
    return maxCode / 4;
  }

  /** What both allow. */
  public CommandLimits min(CommandLimits other) {
    return new CommandLimits(
        Math.min(maxSteps, other.maxSteps),
        Math.min(maxReply, other.maxReply),
        Math.min(maxMemory, other.maxMemory),
        Math.min(maxCode, other.maxCode),
        Math.min(maxAnswer, other.maxAnswer));
  }

  /** The part of these limits that a heap of so many bytes can afford. */
  public CommandLimits within(long heap) {
    return min(
        new CommandLimits(
            maxSteps,
            Math.max(INITIAL.maxReply, heap / 10),
            Math.max(INITIAL.maxMemory, heap / 4),
            maxCode,
            maxAnswer));
  }

  /** A limit as a refusal shows it. */
  public static String size(long bytes) {
    return bytes >= 1 << 20 ? (bytes >> 20) + " MiB" : bytes + " bytes";
  }

  /** Passes the limits on in the order in which the log and the state hold them. */
  public void write(LongConsumer to) {
    LongStream.of(maxSteps, maxReply, maxMemory, maxCode, maxAnswer).forEachOrdered(to);
  }

  /** The reverse of {@link #write}. */
  public static CommandLimits read(LongSupplier from) {
    return new CommandLimits(
        from.getAsLong(), from.getAsLong(), from.getAsLong(), from.getAsLong(), from.getAsLong());
  }
}
