package synod.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Shell;
import synod.fixtures.Tools;

/** The substitute for {@code setsid}, which macOS lacks. */
@Tag("full")
class WithoutLinuxToolsTest {
  @Test
  void perlDetachesAProgram(@TempDir Path bin) throws Exception {
    Tools.need("perl", "perl-base");
    Files.createSymbolicLink(
        bin.resolve("perl"), Path.of(Shell.run("command -v perl").output().strip()));
    ProcessBuilder builder =
        new ProcessBuilder(Background.detached(List.of("perl", "-e", "print getpgrp")));
    builder.environment().put("PATH", bin.toString());

    Process detached = builder.start();

    assertEquals("" + detached.pid(), detached.inputReader().readLine());
  }
}
