package synod.tools.offline.backups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.backup.WrittenHistory.START;
import static synod.store.StateMachineFixture.LIMITS;
import static synod.store.StateMachineFixture.argumentsOf;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.backup.Receipt;
import synod.backup.WrittenHistory;
import synod.base.Bytes;
import synod.base.UserText;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.tools.console.shell.Times;

/** {@code backups} on a history whose first snapshot has three keys. */
final class BackupsTest {
  @TempDir private Path directory;
  private WrittenHistory history;
  private String output = "";

  @BeforeEach
  void write() throws IOException {
    history = new WrittenHistory(directory, 0xa, START);
    history.slot("set job 1", "set job2 2", "set other 3");
    history.snapshot();
  }

  private int backups(String... options) {
    List<String> arguments = new ArrayList<>(List.of(directory.toString()));
    arguments.addAll(List.of(options));
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(printed, true, UTF_8);
    int code = BackupsCommand.run(arguments, new Times(ZoneOffset.UTC), out, out);
    output =
        printed
            .toString(UTF_8)
            .replace(System.lineSeparator(), "\n")
            .replace(UserText.quoteForShell(history.folder().toString()), "HISTORY")
            .replace(history.folder().toString(), "HISTORY")
            .replace("HISTORY\\", "HISTORY/");
    return code;
  }

  private List<Long> found(String... options) {
    backups(options);
    return output
        .lines()
        .filter(line -> line.startsWith("slot "))
        .map(line -> Long.parseLong(line.split(" ", -1)[1]))
        .toList();
  }

  private void assertPrinted(String text) {
    assertTrue(output.contains(text), output);
  }

  @Test
  void listsTheRangesAndNamesADamagedFile() throws IOException {
    history.slot("set a 1");
    history.slot("set a 2");
    assertEquals(0, backups());
    assertPrinted("from 2026-01-02T12:00:01.000Z  slot 1\n  to   2026-01-02T12:00:03.000Z  slot 3");

    WrittenHistory.damage(history.log(3), -1);

    assertEquals(1, backups());
    assertPrinted("to   2026-01-02T12:00:02.000Z  slot 2");
    assertPrinted("damaged: HISTORY/" + history.log(3).getFileName());
  }

  @Test
  void aMissingFileIsDamage() throws IOException {
    history.slot("set a 1");
    history.slot("flushall");
    Files.delete(history.log(2));

    assertEquals(1, backups());
    assertEquals(1, backups("--command", "flushall"));
    assertPrinted("slots after 1 were not searched");
  }

  @ParameterizedTest
  @ValueSource(doubles = {-1, 0, 0.5})
  void noFileCanBeRemovedOrCutUnnoticed(double left) throws IOException {
    List<Path> files = new ArrayList<>(List.of(history.log(history.slot("set a 1"))));
    files.add(history.log(history.slot("set a 2")));
    files.add(history.snapshot());
    files.add(history.log(history.slot("set a 3")));
    for (Path file : files) {
      byte[] whole = Files.readAllBytes(file);
      Files.delete(file);
      if (left >= 0) {
        Files.write(file, Arrays.copyOf(whole, (int) (left * whole.length)));
      }

      assertEquals(1, backups(), output);
      assertPrinted("damaged: HISTORY/" + file.getFileName());
      assertFalse(output.contains("verified"), output);

      Files.write(file, whole);
      assertEquals(0, backups(), output);
      assertPrinted("verified");
    }
  }

  @Test
  void slotsThatWereNeverWrittenAreAGapAndNoDamage() throws IOException {
    long slot = history.slot("set a 1");
    history.snapshot();
    Files.delete(history.log(slot));
    Files.delete(new Receipt(history.log(slot), slot).path());

    assertEquals(1, backups(), output);
    assertPrinted(
        "a gap: the log lacks slots 2 to 2. To restore up to it, ask for HISTORY --until-slot 1\n");
    assertFalse(output.contains("damaged:"), output);
    assertFalse(output.contains("verified"), output);
  }

  @Test
  void namesTheClusterOfEachHistoryAndOneThatHasNoSnapshot() throws IOException {
    history.name("shop");
    history.slot("flushall");
    new WrittenHistory(directory, 0xb, START).slot("set a 1");

    assertEquals(1, backups());
    assertPrinted("history HISTORY of the cluster shop: 1 snapshot");
    assertPrinted("damaged: it has no snapshot");
    assertEquals(1, backups("--command", "flushall"));
    assertPrinted("slot 2  2026-01-02T12:00:02.000Z  cluster shop\n");
  }

  @Test
  void findsTheSlotThatHasEvictedAKey() throws IOException {
    history.slot("set a 1");
    history.slotOf(new Command.OfCaches.Add(0, Bytes.utf8("job"), 1));
    history.slot("set job 2", "set b 1");

    assertEquals(List.of(4L, 3L), found("--key", "job", "--deleted"));
    assertPrinted("  evicted from a cache\n  deleted ");
  }

  @Test
  void printsTheCommandsThatUndoAMistakeAndTheWritesThatShareItsSlot() throws IOException {
    history.slot("set a 1", "del missing", "flushall", "set b 2", "set c 3");

    assertEquals(0, backups("--prefix", "job"));

    assertEquals(
        """
        slot 2  2026-01-02T12:00:02.000Z
          FLUSHALL
          deleted 2 keys, such as job
          it shares the slot with 3 other writes (1 before it), which the slot before lacks too
          to put back the deleted keys that are still missing, load this file with 'redis-cli --pipe':
            synod export lost.resp HISTORY --until-slot 1 --prefix job --deleted-by 2
          to take the whole store back, and lose all later writes:
            synod restore HISTORY --until-slot 1

        1 found in the log
          from 2026-01-02T12:00:01.000Z to 2026-01-02T12:00:02.000Z
        """,
        output);
  }

  @ParameterizedTest
  @CsvSource({
    "flushall, flushall, export lost.resp HISTORY --until-slot 1 --deleted-by 1",
    "flushdb async, flushdb, export lost.resp HISTORY --until-slot 1 --deleted-by 1",
    "del job, del, export lost.resp HISTORY --until-slot 1 --deleted-by 1",
    "set job new, set, search with --key and --database"
  })
  void aSearchForACommandExportsNoKeysThatItHasLeftAlone(String mistake, String name, String advice)
      throws IOException {
    history.slot(mistake);

    assertEquals(0, backups("--command", name));

    assertTrue(output.contains(advice + "\n"), output);
  }

  @Test
  void theAdviceOverwritesOnlyAKeyThatTheOperatorHasNamed() throws IOException {
    history.slot("set job new");

    assertEquals(0, backups("--prefix", "job"));
    assertFalse(output.contains(" export "), output);

    assertEquals(0, backups("--key", "job"));
    assertPrinted("export lost.resp HISTORY --until-slot 1 --key job --database 0\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          del job                                     | DEL job
          unlink other job                            | UNLINK other ...
          getdel job                                  | GETDEL job
          pexpire job 0                               | PEXPIRE job ...
          rename job next                             | RENAME job next
          move job 3                                  | MOVE job ...
          sunionstore job none                        | SUNIONSTORE job ...
          flushdb                                     | FLUSHDB
          flushall async                              | FLUSHALL async
          swapdb 0 5                                  | SWAPDB 0 5
          eval redis.call('del','j'..'ob') 0          | DEL job, within EVAL redis.call(
          eval redis.call('flushall') 0               | FLUSHALL, within EVAL redis.call(
          """)
  void findsTheDeletionOfAKeyByItsEffect(String request, String cause) throws IOException {
    history.slot("set job 2", "del job2");
    long slot = history.slot(request);
    history.slot("flushall");

    assertEquals(List.of(slot), found("--key", "job", "--database", "0", "--deleted"));
    assertPrinted("\n  " + cause);
    assertPrinted("deleted 1 key: job\n");
    assertEquals(List.of(slot, slot - 1), found("--key", "job", "--database", "0"));
  }

  @Test
  void findsAnExpiryAndTheCommandThatHasSetIt() throws IOException {
    history.slot("pexpire job 1500");
    history.slot();
    history.slot("set unrelated 1");

    assertEquals(List.of(4L, 2L), found("--key", "job"));
    assertPrinted("the time to live ended\n  deleted 1 key: job");
    assertFalse(output.contains("--until-slot 3"), output);
  }

  @Test
  void findsExpiredFieldsThatTheCleanUpRemovesAfterTheCommands() throws IOException {
    String fill = "for~i=1,3000~do~redis.call('hsetex','many','px',1500,'fields',1,i,1)~end";
    history.slot("hset many stays 1", "hsetex whole px 2700 fields 1 goes 1");
    long first =
        history.slot(
            "eval " + fill + " 0", "hset late stays 1", "hsetex late px 1600 fields 1 goes 1");
    history.slot();
    long slot = history.slot("eval for~i=1,3000~do~redis.call('set',i,i)~end 0");

    assertEquals(List.of(slot, first, first), found("--key", "late"));
    assertPrinted("the time to live ended");
    assertEquals(List.of(slot), found("--key", "whole", "--deleted"));
  }

  @Test
  void findsTheDeletionOfALockThatWasHandedOver() throws IOException {
    history.slot("synod lock job bob px 60000 wait");
    long release = history.slot("del job");
    long flush = history.slot("flushdb");

    assertEquals(List.of(flush, release), found("--key", "job", "--deleted"));
  }

  @Test
  void followsAKeyThroughSwapsOfDatabases() throws IOException {
    history.slot("swapdb 0 5");
    history.slot("flushdb");
    long slot = history.slot("eval redis.call('select',5)~redis.call('flushdb') 0");

    assertEquals(List.of(slot), found("--key", "job", "--database", "5", "--deleted"));
    assertEquals(List.of(slot), found("--command", "flushdb", "--database", "5"));
    assertEquals(List.of(slot, slot - 1), found("--command", "FLUSHDB"));
  }

  @Test
  void findsACommandInAScriptOfATransactionWithItsUser() throws IOException {
    Bytes rules = Bytes.utf8("on nopass ~* +@all");
    history.slotOf(new Command.ChangeUser(Bytes.utf8("bob"), Optional.empty(), Optional.of(rules)));
    CallLimits bob = new CallLimits(1000, 1000, true, Bytes.utf8("bob"));
    List<List<Bytes>> calls =
        List.of(argumentsOf("set a 1"), argumentsOf("eval redis.call('flushall') 0"));
    history.slotOf(new Command.Transaction(List.of(), calls, bob));

    assertEquals(List.of(3L), found("--command", "FlushAll"));
    assertPrinted("FLUSHALL, within EVAL redis.call('flushall') ..., within MULTI, by user bob\n");
    assertEquals(List.of(2L), found("--command", "acl"));
    assertPrinted("ACL SETUSER bob\n");
  }

  @Test
  void aCommandThatHasNotTakenEffectIsNoMatch() throws IOException {
    history.slot("flushall nonsense", "set flushall flushall");
    history.slot("eval if~false~then~redis.call('flushall')~end 0");
    history.slot("eval redis.call('flushall')~while~true~do~end 0");
    var changed = List.of(new Command.Transaction.Watched(Bytes.utf8("job"), 7));
    history.slotOf(new Command.Transaction(changed, List.of(argumentsOf("flushall")), LIMITS));
    assertEquals(4, history.stateAt(5).keys());

    assertEquals(1, backups("--command", "flushall"));
    assertPrinted("nothing found");
    assertEquals(List.of(), found("--key", "job"));
  }

  @Test
  void printsTheNewestMatchesAcrossSnapshotsAndTellsHowToGoOn() throws IOException {
    for (int slot = 2; slot <= 14; slot++) {
      history.slot("incr job");
      if (slot == 4 || slot == 9) {
        Path snapshot = history.snapshot();
        if (slot == 9) {
          WrittenHistory.damage(snapshot, 100);
        }
      }
    }

    assertEquals(List.of(14L, 13L, 12L, 11L, 10L, 9L, 8L, 7L, 6L, 5L), found("--key", "job"));
    assertPrinted("add --until 2026-01-02T12:00:04.000Z");
    assertEquals(List.of(4L, 3L, 2L), found("--key", "job", "--until", "2026-01-02T12:00:04.000Z"));
    assertEquals(List.of(14L, 13L), found("--key", "job", "--since", "2026-01-02", "12:00:13"));
    assertPrinted("names no zone");
  }

  @Test
  void showsAnAwkwardKeyAsTextAndQuotesItInTheCommand() throws IOException {
    history.slot("set o'brien~\u001b[2J 1", "del o'brien~\u001b[2J");

    assertEquals(List.of(2L), found("--prefix", "o'brien ", "--deleted"));

    assertFalse(output.contains("\u001b"), output);
    assertPrinted("--prefix 'o'\\''brien '");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--command flushal",
        "--key a --prefix b",
        "--prefix=",
        "--database x",
        "--since 2026-01-02T12:00",
        "--key a --since 2026-01-02T12:01 --until 2026-01-02T12:00",
        "another"
      })
  void aWrongCommandLineEndsWith2(String options) {
    assertEquals(2, backups(options.split(" ", -1)), output);
  }
}
