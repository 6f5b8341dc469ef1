package synod.tools.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.tools.console.shell.ConsoleCommand;

/** This is the first module whose console has all commands, including import and export. */
final class ConsoleReferenceTest extends TransferFixture {
  @Test
  void theReferenceHasEveryCommandWithAllItsArguments() throws IOException {
    String page = Files.readString(Path.of("docs", "reference", "console.md")).replace("\\|", "|");

    List<String> missing =
        commands().all().stream()
            .map(ConsoleCommand::fullUsage)
            .filter(usage -> !page.contains("`" + usage + "`"))
            .toList();

    assertEquals(List.of(), missing, "usage lines that docs/reference/console.md lacks");
  }
}
