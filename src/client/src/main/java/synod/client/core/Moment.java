package synod.client.core;

/**
 * The time of a step.
 *
 * @param monotonic stands still while the machine sleeps. Timers use it
 * @param elapsed includes the time for which the machine may have slept. Locks end by it
 * @param leaps how often {@code elapsed} has leapt ahead of {@code monotonic}
 */
public record Moment(long monotonic, long elapsed, long leaps) {}
