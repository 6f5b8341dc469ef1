package synod.examples;

import java.net.URI;
import java.time.Duration;
import synod.client.HeldLock;
import synod.client.SynodClient;

/**
 * Of all processes that run this program, one leads and writes: {@code LeaderElection NAME
 * HOST:PORT,... STORAGE}. If it ends or is paused, another one takes over.
 */
public final class LeaderElection {
  private LeaderElection() {}

  public static void main(String[] arguments) throws InterruptedException {
    String name = arguments[0];
    URI storage = URI.create(arguments[2]);
    SynodClient synod = SynodClient.connect(arguments[1].split(",", -1));
    // A leader that is shut down resigns, so its successor need not wait for the end of the term.
    Runtime.getRuntime().addShutdownHook(new Thread(synod::close));
    synod
        .election("leader", Duration.ofSeconds(2))
        .whileLeading(name, leadership -> lead(name, leadership, storage));
    Thread.currentThread().join();
  }

  private static void lead(String name, HeldLock leadership, URI storage) {
    System.out.println(name + " leads");
    // After a pause of the process, isHeld() is false before the interrupt arrives.
    while (leadership.isHeld() && !Thread.interrupted()) {
      FencedStorage.write(storage, leadership.token(), name);
    }
    System.out.println(name + " leads no longer");
  }
}
