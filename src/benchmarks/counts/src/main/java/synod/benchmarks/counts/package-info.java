/**
 * Counts the work of a replica for each request. Unlike a time, a count shows a gain of a few
 * percent on a busy machine.
 *
 * <p>Calls and allocations are counted in the simulator, which runs the real replicas on one thread
 * and repeats exactly. It replaces Akka, TCP and files, so their Java code is not counted. System
 * calls and wake-ups are counted on real processes.
 */
package synod.benchmarks.counts;
