/**
 * A Java client for a Synod cluster. It needs nothing but the JDK.
 *
 * <pre>{@code
 * try (SynodClient synod = SynodClient.connect("10.0.0.1:7001", "10.0.0.2:7001", "10.0.0.3:7001")) {
 *   synod.put("greeting", "hello").join();
 *   try (HeldLock lock = synod.lock("report", Duration.ofSeconds(10)).acquire().join()) {
 *     storage.write(report, lock.token());
 *   }
 * }
 * }</pre>
 *
 * <p>A request has one of three outcomes: its result; {@link synod.client.NotDoneException}, if it
 * had no effect and never will; and {@link synod.client.UnknownOutcomeException}.
 *
 * <p>The client sends all requests but renewals to one replica at a time. If that replica fails, it
 * sends all unanswered requests again to the next one. Commands carry numbers of a session, so that
 * each takes effect once.
 */
@NullMarked
package synod.client;

import org.jspecify.annotations.NullMarked;
