package synod.tools.transfer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.tools.console.FakeReplica;

final class TransferCommandsTest extends TransferFixture {
  @Test
  void helpListsImportAndExportWithinEightyColumns() throws IOException {
    assertTrue(commands(FakeReplica.closed(1)).run("help copies"));

    assertTrue(outputLines().stream().allMatch(line -> line.length() <= 80), this::output);
    List<String> first = outputLines().stream().map(line -> line.strip().split(" ", 2)[0]).toList();
    assertTrue(first.containsAll(List.of("import", "export")), first::toString);
  }
}
