/**
 * The level and the format of a process's log, and its standard streams. Only this package knows
 * Logback, and only main methods use it: an application with replicas inside configures its own
 * log.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Lines for standard output, and for standard error ({@code QueuedOutput}). Bound: 1 MiB
 *       each. At the bound: new ones are dropped, and a warning counts them.
 * </ul>
 */
package synod.logging;
