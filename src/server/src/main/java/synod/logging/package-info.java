/**
 * The level and the format of a process's log, and its standard streams. Only this package knows
 * Logback, and only {@code synod.Main} uses it: an application with replicas inside configures its
 * own log.
 */
package synod.logging;
