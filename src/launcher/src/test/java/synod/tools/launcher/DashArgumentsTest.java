package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class DashArgumentsTest {
  private final InputStream input = System.in;
  private final PrintStream output = System.out;

  @AfterEach
  void restoreStreams() {
    System.setIn(input);
    System.setOut(output);
  }

  @Test
  void aProgramGetsFilesForBothStreamsAndItsMessagesStayOutOfTheData() throws Exception {
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    System.setIn(new ByteArrayInputStream("given".getBytes(UTF_8)));
    System.setOut(new PrintStream(written, true, UTF_8));
    List<String> got = new ArrayList<>();

    int exitCode =
        DashArguments.run(
            List.of("-", "-", "--key", "-", "--to", "-"),
            1,
            arguments -> {
              got.addAll(arguments);
              System.out.println("a message");
              Files.copy(Path.of(arguments.get(1)), Path.of(arguments.get(5)));
              return 3;
            });

    assertEquals(3, exitCode);
    assertEquals("given", written.toString(UTF_8));
    assertEquals(List.of("-", "-"), List.of(got.get(0), got.get(3)));
    assertFalse(Files.exists(Path.of(got.get(1)).getParent()));
    assertFalse(Files.exists(Path.of(got.get(5)).getParent()));
  }
}
