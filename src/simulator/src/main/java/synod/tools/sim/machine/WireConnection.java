package synod.tools.sim.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import synod.client.core.Connection;
import synod.client.core.Replies.Failure;
import synod.client.host.ReplyReader;
import synod.client.resp.RespWriter;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Wire;
import synod.tools.sim.script.WorldSettings;

/** A connection of the Java client, as bytes on a {@link Wire}. */
final class WireConnection implements Connection, Wire.Listener {
  /** The replica echoes an injected error, which thus keeps its position among the replies. */
  private static final String INJECTED = "injected error: ";

  private final Processor processor;
  private final Connection.Listener listener;
  private final Function<List<String>, Optional<String>> errors;
  private final ByteArrayOutputStream unread = new ByteArrayOutputStream();
  private Optional<Wire> wire = Optional.empty();
  private boolean isLoggingIn;
  private boolean isClosed;

  /** {@code errors}: see {@link ClientMachine#intercept}. */
  WireConnection(
      Processor processor,
      Connection.Listener listener,
      Function<List<String>, Optional<String>> errors) {
    this.processor = processor;
    this.listener = listener;
    this.errors = errors;
  }

  void open(Wire to, boolean needsPassword) {
    wire = Optional.of(to);
    isLoggingIn = needsPassword;
    if (isClosed) {
      to.close();
    } else if (needsPassword) {
      to.send(RedisConnection.encode(List.of("AUTH", WorldSettings.PASSWORD)));
    } else {
      listener.opened();
    }
  }

  @Override
  public void send(List<byte[]> words, boolean isAlone) {
    if (processor.hasEnded()) {
      return;
    }
    List<byte[]> request =
        errors
            .apply(words.stream().map(word -> new String(word, UTF_8)).toList())
            .map(error -> List.of("ECHO".getBytes(UTF_8), (INJECTED + error).getBytes(UTF_8)))
            .orElse(words);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RespWriter.write(request, bytes);
    wire.orElseThrow().send(bytes.toByteArray());
  }

  /**
   * The kernel still sends its buffer, so a request may arrive after those of the next connection.
   */
  @Override
  public void close() {
    isClosed = true;
    wire.ifPresent(Wire::closeItsSide);
  }

  @Override
  public void received(byte[] bytes) {
    processor.run(() -> read(bytes));
  }

  @Override
  public void ended() {
    processor.run(() -> fail(Fault.BROKEN, "the connection closed"));
  }

  void fail(Fault fault, String reason) {
    if (!isClosed) {
      close();
      listener.failed(fault, reason);
    }
  }

  private void read(byte[] segment) {
    unread.writeBytes(segment);
    ByteArrayInputStream in = new ByteArrayInputStream(unread.toByteArray());
    unread.reset();
    try {
      while (!isClosed && in.available() > 0) {
        in.mark(0);
        take(new ReplyReader(in).read());
      }
    } catch (EOFException incomplete) {
      in.reset();
      unread.writeBytes(in.readAllBytes());
      listener.receiving();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void take(Object value) {
    if (!isLoggingIn) {
      String text = value instanceof byte[] bytes ? new String(bytes, UTF_8) : "";
      listener.received(
          text.startsWith(INJECTED) ? new Failure(text.substring(INJECTED.length())) : value);
    } else if (value instanceof Failure failure) {
      fail(Fault.BROKEN, failure.text());
    } else {
      isLoggingIn = false;
      listener.opened();
    }
  }
}
