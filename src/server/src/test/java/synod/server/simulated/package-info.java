/**
 * Runs the real connections of a server on the thread of a test, with a clock that the test moves.
 * Such a test waits for nothing, and assumes no fast machine.
 */
package synod.server.simulated;
