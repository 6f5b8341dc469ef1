package synod.tools.transfer.copy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.commands.RefusalCode;
import synod.commands.dump.Dumped;
import synod.commands.dump.Payload;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.transfer.TransferFixture;
import synod.tools.transfer.values.ExpiryTimes;
import synod.tools.transfer.values.KeyComparer;
import synod.tools.transfer.values.KeyDump;
import synod.tools.transfer.values.KeyReader;

/** Copies keys that change or end while they are copied. */
final class KeyCopierTest extends TransferFixture {
  private static final RespReply GONE = new RespReply.Whole(-2);
  private static final RespReply NEVER = new RespReply.Whole(-1);
  private static final RespReply UNKNOWN = new RespReply.Failure("ERR unknown command");
  private static final RespReply DONE = new RespReply.Text("OK");

  /** A server that answers commands by their text, or the first of their words. */
  private static final class Server implements CommandSender {
    private final Map<String, RespReply> answers = new TreeMap<>();
    private final List<String> requests = new ArrayList<>();
    private long maxValues;

    private Server with(String command, RespReply answer) {
      answers.put(command, answer);
      return this;
    }

    private Server withKey(String name, String type, long length) {
      return with("SCAN", items(new RespReply.Text("0"), items(new RespReply.Text(name))))
          .with("TYPE " + name, new RespReply.Text(type))
          .with("STRLEN " + name, new RespReply.Whole(length))
          .with("HLEN " + name, new RespReply.Whole(length))
          .with("LLEN " + name, new RespReply.Whole(length));
    }

    @Override
    public List<RespReply> call(List<List<String>> commands) {
      long values = commands.stream().filter(arguments -> arguments.get(0).equals("DUMP")).count();
      maxValues = Math.max(maxValues, values);
      return commands.stream().map(this::answer).toList();
    }

    private RespReply answer(List<String> arguments) {
      String text = String.join(" ", arguments);
      requests.add(text);
      return answers.getOrDefault(text, answers.getOrDefault(arguments.get(0), DONE));
    }

    /** The writes of a copy, without the words that number them. */
    private List<String> writes() {
      return requests.stream()
          .map(text -> text.replaceFirst("^SYNOD DO \\d+ \\d+ ACKED \\d+ ", ""))
          .filter(
              text -> text.matches("(HSET|RPUSH|SET|RESTORE|PEXPIRE|PEXPIREAT|PERSIST|RENAME) .*"))
          .toList();
    }
  }

  private static RespReply items(RespReply... items) {
    return new RespReply.Items(List.of(items));
  }

  private static RespReply texts(String... texts) {
    return new RespReply.Items(
        List.of(texts).stream().map(text -> (RespReply) new RespReply.Text(text)).toList());
  }

  private static Server server() {
    return new Server()
        .with("TIME", texts("1000", "0"))
        .with("PEXPIRETIME", GONE)
        .with("INFO", new RespReply.Text("db0:keys=1,expires=0,avg_ttl=0"))
        .with("FUNCTION", UNKNOWN)
        .with("SYNOD HELD", items())
        .with("HPTTL", UNKNOWN)
        .with("HPEXPIRETIME", UNKNOWN);
  }

  private static Server store() {
    return server()
        .with("DUMP", new RespReply.Nil())
        .with("SYNOD SESSION OPEN", new RespReply.Text("7"));
  }

  private static RespReply dumped(String value) {
    return dumped(new Dumped.Text(Bytes.of(RawText.toBytes(value))));
  }

  private static RespReply dumped(Dumped value) {
    return new RespReply.Text(RawText.fromBytes(Payload.write(value).array()));
  }

  private static KeyCopier copier(Server source, Server store) throws ConsoleCommand.Failed {
    return new KeyCopier(source, store, ExpiryTimes.between(source, store), new ImportTally());
  }

  private String exported(Server store, Path directory) throws IOException, ConsoleCommand.Failed {
    Path file = directory.resolve("exported");
    ExportCommand.export(store, file.toString(), screen);
    return Files.readString(file, ISO_8859_1)
        .replaceAll("[*$]\\d+\r\n", "")
        .replace("\r\n", " ")
        .strip();
  }

  private static Server withStrings() {
    return server()
        .with("TYPE", new RespReply.Text("string"))
        .with("STRLEN", new RespReply.Whole(1))
        .with("PEXPIRETIME", NEVER)
        .with("DUMP", dumped("x"));
  }

  @Test
  void asksOnceForAllKeysThatTheStoreLacks() throws ConsoleCommand.Failed {
    Server source = withStrings();
    Server store = store().with("EXISTS a b", new RespReply.Whole(0));
    KeyCopier copier = copier(source, store);
    store.requests.clear();

    copier.copy(List.of("a", "b"));

    assertEquals(2, copier.tally().copied());
    assertEquals(List.of("EXISTS a b", "MULTI"), store.requests.subList(0, 2));
    assertEquals(
        List.of("TYPE a", "STRLEN a", "PEXPIRETIME a", "DUMP a"),
        source.requests.stream().filter(request -> request.endsWith(" a")).toList());
  }

  @Test
  void comparesEachKeyIfTheStoreHasOneOrDoesNotTell() throws ConsoleCommand.Failed {
    for (RespReply count : List.of(new RespReply.Whole(1), new RespReply.Failure("NOPERM no"))) {
      Server store =
          store().with("EXISTS", count).with("PEXPIRETIME b", NEVER).with("DUMP b", dumped("x"));
      KeyCopier copier = copier(withStrings(), store);

      copier.copy(List.of("a", "b"));

      assertEquals(1, copier.tally().same());
      assertEquals(1, copier.tally().copied());
    }
  }

  @Test
  void givesEachKeyItsOwnSize() throws ConsoleCommand.Failed {
    Server source =
        server()
            .withKey("gone", "none", 0)
            .withKey("many", "hash", 1500)
            .withKey("text", "string", 7)
            .withKey("few", "list", 2)
            .with("MEMORY USAGE few SAMPLES 0", new RespReply.Whole(90));

    assertEquals(
        List.of(
            new KeyReader.Entry("many", "hash", KeyReader.LARGE),
            new KeyReader.Entry("text", "string", 7),
            new KeyReader.Entry("few", "list", 90)),
        new KeyReader(source).describe(List.of("gone", "many", "text", "few")));
  }

  @Test
  void exportsNoHeldJobWhoseKeyHasBecomeAString(@TempDir Path directory) throws Exception {
    RespReply one = new RespReply.Whole(1);
    RespReply pop = items(one, one, new RespReply.Whole(0), NEVER, texts("lpush", "jobs", "job"));
    Server store =
        store()
            .withKey("jobs", "string", 4)
            .with("SYNOD HELD", items(pop))
            .with("SYNOD HELD 1 1", items())
            .with("DUMP jobs", dumped("text"))
            .with("PEXPIRETIME jobs", NEVER);

    assertEquals("SET jobs text", exported(store, directory));
  }

  private static Server withLargeHash() {
    return server()
        .withKey("h", "hash", 1500)
        .with("HSCAN", items(new RespReply.Text("0"), texts("f", "v")));
  }

  @Test
  void importsNoPartOfAValueThatEndsMeanwhile() throws ConsoleCommand.Failed {
    Server store = store();
    KeyCopier copier = copier(withLargeHash(), store);

    copier.copy(List.of("h"));

    assertEquals(0, copier.tally().copied());
    assertTrue(store.writes().stream().noneMatch(write -> write.startsWith("RENAME")));
  }

  @Test
  void gathersALargeValueWhereNoOtherImportWrites() throws ConsoleCommand.Failed {
    Server store = store();
    Server source = withLargeHash().with("PEXPIRETIME h", NEVER);

    copier(source, store).copy(List.of("h"));
    store.with("SYNOD SESSION OPEN", new RespReply.Text("8"));
    copier(source, store).copy(List.of("h"));

    assertEquals(
        List.of(
            "HSET synod:import:7 f v",
            "PEXPIRE synod:import:7 86400000",
            "PERSIST synod:import:7",
            "RENAME synod:import:7 h",
            "HSET synod:import:8 f v",
            "PEXPIRE synod:import:8 86400000",
            "PERSIST synod:import:8",
            "RENAME synod:import:8 h"),
        store.writes());
  }

  @Test
  void goesOnWhenAValueEndsBeforeItHasItsName() throws ConsoleCommand.Failed {
    Server source = withLargeHash().with("PEXPIRETIME h", new RespReply.Whole(1_000_001));
    Server store = store().with("SYNOD", new RespReply.Failure("ERR no such key"));
    store.with("SYNOD DO 7 1 ACKED 1 HSET synod:import:7 f v", DONE);
    KeyCopier copier = copier(source, store);

    copier.copy(List.of("h"));

    assertEquals(0, copier.tally().copied());
    assertEquals(Map.of(), copier.tally().refused());
  }

  @Test
  void copiesNoLockThatWasTakenBetweenItsTimeAndItsValue(@TempDir Path directory)
      throws IOException, ConsoleCommand.Failed {
    Server source = server().withKey("lock", "string", 1).with("DUMP lock", dumped("me"));
    Server store = store();

    copier(source, store).copy(List.of("lock"));

    assertEquals(List.of(), store.writes());
    assertEquals("", exported(source, directory));
    source.with("PEXPIRETIME lock", NEVER);
    Files.delete(directory.resolve("exported"));
    assertEquals("SET lock me", exported(source, directory));
  }

  @Test
  void exportsNoPartOfAValueThatEndsMeanwhile(@TempDir Path directory)
      throws IOException, ConsoleCommand.Failed {
    assertEquals("DEL h HSET h f v DEL h", exported(withLargeHash(), directory));
  }

  @Test
  void exportsManyValuesWithOnlyOneInMemory(@TempDir Path directory)
      throws IOException, ConsoleCommand.Failed {
    Server store = withStrings().with("SCAN", items(new RespReply.Text("0"), texts("a", "b", "c")));

    assertEquals("SET a x SET b x SET c x", exported(store, directory));
    assertEquals(1, store.maxValues);
  }

  @Test
  void readsLongElementsBehindShortOnesOneByOne(@TempDir Path directory)
      throws IOException, ConsoleCommand.Failed {
    RespReply refusal = new RespReply.Failure("ERR the reply is larger than 8 MiB");
    Server store =
        server()
            .withKey("h", "hash", 1500)
            .with("PEXPIRETIME", NEVER)
            .with("HSCAN", refusal)
            .with("HSCAN h 0 COUNT 4", items(new RespReply.Text("9"), texts("a", "1", "b", "2")))
            .with("HSCAN h 9 COUNT 1", items(new RespReply.Text("0"), texts("c", "long")));

    assertEquals("DEL h HSET h a 1 b 2 c long", exported(store, directory));

    Server longer =
        server()
            .withKey("l", "list", 1500)
            .with("PEXPIRETIME", NEVER)
            .with("DUMP", refusal)
            .with("LRANGE", refusal)
            .with("LRANGE l 0 3", texts("a", "b", "c", "d"))
            .with("LRANGE l 4 4", texts("long"))
            .with("LRANGE l 5 8", texts());
    Files.delete(directory.resolve("exported"));
    assertEquals("DEL l RPUSH l a b c d long", exported(longer, directory));
  }

  @Test
  void aFieldWhoseTimeIsUnknownIsNotCopiedAsOneThatStays(@TempDir Path directory)
      throws IOException, ConsoleCommand.Failed {
    Server source = withLargeHash().with("PEXPIRETIME h", NEVER).with("HPTTL", items(NEVER));

    assertThrows(ConsoleCommand.Failed.class, () -> exported(source, directory));
    source.with("HPEXPIRETIME", items(GONE));
    assertEquals("DEL h", exported(source, directory));
  }

  @Test
  void fieldsKeepTheTimeThatTheyHaveLeftWhenTheClocksDiffer() {
    Bytes field = Bytes.utf8("f");
    KeyReader.Entry key = new KeyReader.Entry("h", "hash", 1);
    LongFunction<KeyDump> until =
        time ->
            new KeyDump(
                key, 0, dumped(new Dumped.Fields(Map.of(field, field), Map.of(field, time))).raw());

    assertEquals(until.apply(5300), until.apply(5000).shifted(300));
    assertTrue(until.apply(5000).isSameAs(until.apply(5002)));
    assertFalse(until.apply(5000).isSameAs(until.apply(5300)));
  }

  @Test
  void exportsAQueueInUseAtOneMoment(@TempDir Path directory)
      throws IOException, ConsoleCommand.Failed {
    List<Bytes> jobs = Collections.nCopies(1500, Bytes.of(RawText.toBytes("job")));
    Server store =
        server()
            .withKey("l", "list", jobs.size())
            .with("PEXPIRETIME", NEVER)
            .with("DUMP l", dumped(new Dumped.Items(jobs)));

    assertEquals(jobs.size(), exported(store, directory).split(" job", -1).length - 1);

    List<Bytes> more = Collections.nCopies(500_001, Bytes.of(RawText.toBytes("job")));
    store
        .with("DUMP l", dumped(new Dumped.Items(more)))
        .with("LRANGE l 0 3", texts("piece"))
        .with("LRANGE", texts());
    Files.delete(directory.resolve("exported"));
    assertEquals("DEL l RPUSH l piece", exported(store, directory), "too many for one payload");
  }

  @Test
  void writesLongElementsOneByOneAndPairsTogether() throws ConsoleCommand.Failed {
    String value = "x".repeat(KeyReader.LARGE + 1);
    for (String command : List.of("RPUSH", "SADD", "HSET", "ZADD")) {
      List<Integer> lengths = new ArrayList<>();

      KeyReader.write(
          command,
          "k",
          List.of("1", value, value, value),
          arguments -> lengths.add(arguments.size()));

      boolean hasPairs = command.equals("HSET") || command.equals("ZADD");
      assertEquals(hasPairs ? List.of(4, 4) : List.of(4, 3, 3), lengths, command);
    }
  }

  @Test
  void countsTheBytesOfEachCommandAnew() throws ConsoleCommand.Failed {
    List<String> thirds = Collections.nCopies(7, "x".repeat(KeyReader.LARGE / 3 + 1));
    List<Integer> lengths = new ArrayList<>();

    KeyReader.write("RPUSH", "k", thirds, arguments -> lengths.add(arguments.size() - 2));

    assertEquals(List.of(3, 3, 1), lengths);
  }

  @Test
  void importsAHashWhoseFieldsFitOneByOne() throws ConsoleCommand.Failed {
    RespReply tooLong =
        new RespReply.Failure("ERR argument of 70000 bytes, at most 65536 are stored");
    Server source =
        server()
            .withKey("h", "hash", 2)
            .with("PEXPIRETIME", NEVER)
            .with("DUMP h", dumped("any"))
            .with("HSCAN", items(new RespReply.Text("0"), texts("f", "v")));
    Server store = store().with("RESTORE", tooLong);
    KeyCopier copier = copier(source, store);

    copier.copy(List.of("h"));

    assertEquals(Map.of(), copier.tally().refused());
    assertEquals(1, copier.tally().copied());
  }

  // ---------------------------------------------------------------- what the store cannot keep

  /** The payload of Redis 8.12.2 for the members a and b, after {@code SPEXPIREAT} for b. */
  private static final String EXPIRING =
      "IgBwg9BdBgAAGRkAAAAEAIFiAvQAcIPQXQYAAAmBYQIAAf8RAGjDueL/zWpK";

  /** The same after {@code SPERSIST}. */
  private static final String PERSISTED = "IgAAAAAAAAAAEREAAAAEAIFhAgABgWICAAH/EQAjFQOQ6vqWXg==";

  private static final RespReply DENIED = new RespReply.Failure("NOPERM no permissions to run it");

  private static RespReply decoded(String base64) {
    return new RespReply.Text(RawText.fromBytes(Base64.getDecoder().decode(base64)));
  }

  /** Has the set s with the members a and b, which counts as large above 512 members. */
  private static Server withSet(Server server, long size) {
    return server
        .withKey("s", "set", size)
        .with("SCARD s", new RespReply.Whole(size))
        .with("PEXPIRETIME s", NEVER)
        .with("SSCAN", items(new RespReply.Text("0"), texts("a", "b")))
        .with(
            "DUMP s",
            dumped(
                new Dumped.Members(
                    new LinkedHashSet<>(List.of(Bytes.utf8("a"), Bytes.utf8("b"))))));
  }

  private static Server ofRedis812(long size) {
    return withSet(server(), size)
        .with("INFO", new RespReply.Text("blessed_keys:0"))
        .with("SPEXPIRETIME", items(NEVER, NEVER));
  }

  /** The reasons for which s is listed. Then nothing is written, and no copy counts as equal. */
  private static Set<String> refusals(Server source) throws ConsoleCommand.Failed {
    Server store =
        store().with("RESTORE", new RespReply.Failure(RefusalCode.DUMP_VERSION.error().text()));
    KeyCopier copier = copier(source, store);
    copier.copy(List.of("s"));
    boolean isWhole = copier.tally().refused().isEmpty();

    assertEquals(isWhole ? 1 : 0, copier.tally().copied());
    assertEquals(isWhole, store.writes().contains("RENAME synod:import:7 s"));
    Server withCopy = withSet(store(), 2);
    assertEquals(
        isWhole,
        new KeyComparer(source, withCopy, ExpiryTimes.ofStore()).compare(List.of("s")).isEmpty());
    return copier.tally().refused().keySet();
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 1500})
  void listsASetWhoseMembersExpire(long size) throws ConsoleCommand.Failed {
    Server source = ofRedis812(size).with("DUMP s", decoded(PERSISTED));
    assertEquals(Set.of(), refusals(source));

    source
        .with("DUMP s", decoded(EXPIRING))
        .with(
            "SPEXPIRETIME s MEMBERS 2 a b", items(NEVER, new RespReply.Whole(7_000_000_000_000L)));
    assertEquals(Set.of("sets with members that expire"), refusals(source));
  }

  @Test
  void aSetWhoseTimesAreUnknownIsNotCopiedAsOneThatStays() throws ConsoleCommand.Failed {
    assertEquals(Set.of(), refusals(ofRedis812(1500).with("SPEXPIRETIME", UNKNOWN)));

    KeyCopier copier = copier(ofRedis812(1500).with("SPEXPIRETIME", DENIED), store());
    copier.copy(List.of("s"));
    assertEquals(0, copier.tally().copied());
    assertTrue(copier.tally().refused().toString().contains("SPEXPIRETIME"));
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 1500})
  void listsAKeyThatIsProtectedFromEviction(long size) throws ConsoleCommand.Failed {
    for (RespReply info : List.of(new RespReply.Text("blessed_keys:1"), DENIED)) {
      Server source = ofRedis812(size).with("INFO", info);

      assertEquals(Set.of(), refusals(source.with("BLESS", items())));
      assertEquals(Set.of(), refusals(source.with("BLESS", UNKNOWN)));
      assertEquals(
          Set.of("keys that BLESS protects from eviction"),
          refusals(source.with("BLESS", texts("NO-EVICT"))));
    }
  }

  @Test
  void needsNoRightToBlessWhileNoKeyIsProtected() throws ConsoleCommand.Failed {
    assertEquals(Set.of(), refusals(ofRedis812(2).with("BLESS", DENIED)));
  }

  @Test
  void readsNoElementsInPlaceOfAPayloadThatMayHoldMore() throws ConsoleCommand.Failed {
    String set = "\2\2\1a\1b" + "\21\0" + "\0".repeat(8);
    Function<String, Server> dumping =
        text -> ofRedis812(2).with("DUMP s", new RespReply.Text(text));

    assertEquals(
        Set.of("values in a format that Synod does not know"),
        refusals(dumping.apply("c" + set.substring(1))));
    assertEquals(
        Set.of("keys with metadata of a module"),
        refusals(dumping.apply("\u00f3\1\0abc\2\7\0" + set)));
    assertEquals(Set.of(), refusals(dumping.apply("\u00f3\1\1abc\2\7\0" + set)));
  }
}
