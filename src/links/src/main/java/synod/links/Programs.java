package synod.links;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Compiles, runs and controls other programs. */
final class Programs {
  private Programs() {}

  /** Compiles the resource {@code NAME.c} into the directory, unless the result is there. */
  static Path compile(String name, Path directory, String... options)
      throws IOException, InterruptedException {
    Path program = directory.resolve(name);
    if (!Files.exists(program)) {
      Path source = directory.resolve(name + ".c");
      try (InputStream text = Programs.class.getResourceAsStream(name + ".c")) {
        Files.copy(Objects.requireNonNull(text), source);
      }
      var gcc = new ProcessBuilder("gcc", "-O2", "-o", program.toString(), source.toString());
      gcc.command().addAll(List.of(options));
      run(gcc);
    }
    return program;
  }

  /** Runs a program to its end. Throws with its output unless its exit code is 0. */
  static String run(ProcessBuilder program) throws IOException, InterruptedException {
    Process process = program.redirectErrorStream(true).start();
    String output = outputOf(process);
    if (process.waitFor() != 0) {
      throw new IOException(String.join(" ", program.command()) + " failed:\n" + output);
    }
    return output;
  }

  /** Waits until the process closes its output. */
  static String outputOf(Process process) throws IOException {
    return new String(process.getInputStream().readAllBytes(), UTF_8);
  }

  /** Maps a new file of zeros, which a C program can map as a struct of {@code int64_t}. */
  static LongBuffer sharedNumbers(Path file, int count) throws IOException {
    try (FileChannel channel = FileChannel.open(file, CREATE_NEW, READ, WRITE)) {
      return channel
          .map(FileChannel.MapMode.READ_WRITE, 0, (long) count * Long.BYTES)
          .order(ByteOrder.nativeOrder())
          .asLongBuffer();
    }
  }
}
