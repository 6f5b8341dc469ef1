package synod.store.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.store.encoding.MalformedException;

class RecordsTest {
  private static final String A_IS_B = "00000001 00000001 61 62";

  private static Records of(Table table, String hex) {
    return new Records(table, Bytes.of(HexFormat.of().parseHex(hex.replace(" ", ""))));
  }

  @Test
  void theDigestIsTheOneThatASlotComputes() {
    Bytes key = Bytes.utf8("a");
    Bytes value = Bytes.utf8("b");

    assertEquals(StoredValue.digest(key, value), of(Table.DATA, A_IS_B).digest());
    assertEquals(Changes.digest(Table.USERS, key, value), of(Table.USERS, A_IS_B).digest());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"00", "00000001 00000001 61", "ffffffff 00000001", "7fffffff 7fffffff 61 62"})
  void aDamagedLengthIsRefused(String second) {
    assertThrows(MalformedException.class, of(Table.DATA, A_IS_B + second)::count);
  }
}
