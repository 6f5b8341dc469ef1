package synod.server.scripts;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.commands.Sha1;

final class ScriptHistoryTest {
  private final ScriptHistory history = new ScriptHistory();

  private ScriptRecord of(String command, String script) {
    return history.of(List.of(List.of(Bytes.utf8(command), Bytes.utf8(script))));
  }

  private void runOthers(int count, Consumer<ScriptRecord> run) {
    for (int i = 0; i < count; i++) {
      run.accept(of("evalsha", "other" + i));
    }
  }

  @Test
  void theTextAndTheHashOfAScriptHaveOneRecord() {
    String hash = Sha1.hex(Bytes.utf8("return 1")).utf8();

    assertSame(of("EVAL", "return 1"), of("evalsha", hash.toUpperCase(Locale.ROOT)));
    assertSame(of("eval_ro", "return 1"), of("EVALSHA_RO", hash));
    assertNotSame(of("EVAL", "return 'a'"), of("EVAL", "return 'A'"));
  }

  @Test
  void shortScriptsDisplaceOnlyOtherShortOnes() {
    ScriptRecord brief = of("fcall", "brief");
    ScriptRecord grown = of("fcall", "grown");
    ScriptRecord failed = of("fcall", "failed");
    brief.ended(100);
    grown.ended(3_000_000);
    failed.failed(0);

    runOthers(3 * ScriptHistory.MAX_RECENT, other -> other.ended(100));

    assertNotSame(brief, of("fcall", "brief"));
    assertSame(grown, of("fcall", "grown"));
    assertSame(failed, of("fcall", "failed"));
  }

  @Test
  void costlyRecordsAreBoundedToo() {
    ScriptRecord first = of("fcall", "first");
    first.failed(0);

    runOthers(ScriptHistory.MAX_RECENT + ScriptHistory.MAX_COSTLY, script -> script.failed(0));

    assertNotSame(first, of("fcall", "first"));
  }
}
