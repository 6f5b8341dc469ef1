package synod.process.clients;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.examples.FencedStorage;
import synod.examples.FencedStorage.Write;
import synod.process.Await;
import synod.process.Program;

/** The storage of the examples, to which programs write their names. */
public final class WatchedStorage implements AutoCloseable {
  private final FencedStorage storage = new FencedStorage(this::keep);
  private final List<Write> writes = new ArrayList<>();
  private Map<String, Program> toPause = Map.of();
  private Optional<Paused> paused = Optional.empty();

  /** A program, and the last write that it has begun. */
  public record Paused(Program program, Write last) {}

  public WatchedStorage() throws IOException {}

  public URI address() {
    return storage.address();
  }

  synchronized List<Write> writes() {
    return List.copyOf(writes);
  }

  private synchronized void keep(Write write) {
    writes.add(write);
    Program writer = toPause.get(write.text());
    if (writer != null) {
      writer.pause();
      toPause = Map.of();
      paused = Optional.of(new Paused(writer, write));
    }
  }

  /**
   * Pauses the program that writes next, before it gets the answer. So its next step is the first
   * one after the pause.
   *
   * @param programs by their names
   */
  public Paused pauseTheWriter(Map<String, Program> programs) {
    synchronized (this) {
      toPause = programs;
    }
    Await.until("a writer is paused", () -> paused().isPresent(), () -> writes().toString());
    return paused().orElseThrow();
  }

  private synchronized Optional<Paused> paused() {
    return paused;
  }

  /** Waits for the next write. */
  public Write awaitWrite() {
    int before = writes().size();
    Await.until("a write", () -> writes().size() > before, () -> "none after " + before);
    return writes().get(before);
  }

  /** Waits until a later owner of the lock writes. */
  public void awaitWriterAfter(Write last) {
    Await.until(
        "another program writes",
        () -> writes().stream().anyMatch(write -> write.token() > last.token()),
        () -> writes().toString());
  }

  /** How many writes came with a token that was older than one before. */
  public int refusals() {
    return storage.refusals();
  }

  /** Whether a write is refused that was under way until now. */
  boolean refuses(Write late) {
    return !FencedStorage.write(address(), late.token(), late.text());
  }

  @Override
  public void close() {
    storage.close();
  }
}
