package synod.commands.hyperloglog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.store.StateMachineFixture.shown;

import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.commands.Sha1;
import synod.store.StateMachineFixture;

final class HyperLogLogTest {
  private final StateMachineFixture store = new StateMachineFixture();

  /** The hashes and counts are those of Redis 7.0, Redis 8.8 and Valkey 9.1. */
  @ParameterizedTest
  @CsvSource({
    "3, dab7da179bc43505cf3e432c9a2ce7a536ce4d12, 3",
    "1000, 26dc3c41142e0317d54eb6adc1e29ccff5ca6941, 1008",
    "1700, b94d80a81dcb44b99c2b5c607d1936ebc8d4f4f5, 1700",
    "50000, d933109a6f8fe25d1cd12b727556f9b1b2f9bbb9, 49978"
  })
  void hasTheBytesAndTheCountOfRedis(int elements, String hash, String count) {
    store.call(
        "pfadd p"
            + IntStream.range(0, elements).mapToObj(i -> " e" + i).collect(Collectors.joining()));

    assertEquals(hash, Sha1.hex(value("p")).utf8());
    assertEquals(count, shown(store.call("pfcount p")));
  }

  @Test
  void theCountOfAnImportedValueHoldsUntilARegisterChanges() {
    set("48594c4c01000000" + "2a00000000000000" + "60f38050b1844bfb80425a");

    assertEquals("0", shown(store.call("pfadd p a b c")));
    assertEquals("42", shown(store.call("pfcount p")));
    assertEquals("1", shown(store.call("pfadd p d")));
    assertEquals("4", shown(store.call("pfcount p")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "7ffe", "7fff80", "7f"})
  void runsThatDoNotAddUpAreRefused(String runs) {
    set("48594c4c01000000" + "0000000000000080" + runs);

    for (String request : List.of("pfcount p", "pfcount q p", "pfmerge q p", "pfdebug getreg p")) {
      assertEquals("INVALIDOBJ Corrupted HLL object detected", shown(store.call(request)));
    }
  }

  @Test
  void passesItsOwnTest() {
    assertEquals("OK", shown(store.call("pfselftest")));
  }

  private void set(String hex) {
    store.call(List.of(Bytes.utf8("set"), Bytes.utf8("p"), Bytes.of(HexFormat.of().parseHex(hex))));
  }

  private Bytes value(String key) {
    return ((Reply.Bulk) store.call("get " + key)).bytes();
  }
}
