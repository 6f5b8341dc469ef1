package synod.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class QueuedOutputTest {
  private static final int LINE_BYTES = 1024;
  private static final int FITTING = QueuedOutput.MAX_BYTES / LINE_BYTES;

  private final CompletableFuture<Void> reads = new CompletableFuture<>();
  private final CompletableFuture<Long> dropped = new CompletableFuture<>();
  private final ByteArrayOutputStream reader =
      new ByteArrayOutputStream() {
        @Override
        public void write(byte[] bytes) {
          reads.join();
          writeBytes(bytes);
        }
      };
  private final QueuedOutput output = QueuedOutput.start("output", reader, dropped::complete);

  private static String line(int number) {
    return (number + " ".repeat(LINE_BYTES)).substring(0, LINE_BYTES - 1);
  }

  private void write(int lines) throws IOException {
    for (int i = 0; i < lines; i++) {
      output.write((line(i) + "\n").getBytes(UTF_8));
    }
  }

  private void assertHasRead(int lines) {
    List<String> expected = IntStream.range(0, lines).mapToObj(QueuedOutputTest::line).toList();
    assertEquals(expected, reader.toString(UTF_8).lines().toList());
  }

  @Test
  void aReaderThatStandsStillStopsNoWriterAndIsToldWhatItHasMissed() throws IOException {
    write(FITTING + 7);
    output.drain(Duration.ofMillis(1));
    assertHasRead(0);

    reads.complete(null);

    assertEquals(7, dropped.join());
    assertHasRead(FITTING);
  }

  @Test
  void theEndWaitsForAReaderThatGoesOn() throws IOException {
    write(FITTING);
    reads.complete(null);

    output.drain(Duration.ofHours(1));

    assertHasRead(FITTING);
  }
}
