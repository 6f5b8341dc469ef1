package synod.server.auth;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import synod.base.Bytes;

final class WrongPasswordsTest {
  @Test
  void forgetsGuessesButKeepsAnOldPasswordThatClientsRetry() {
    WrongPasswords wrong = new WrongPasswords();
    wrong.add(Bytes.utf8("old"));

    for (int i = 0; i < WrongPasswords.MAX; i++) {
      wrong.add(Bytes.utf8("guess" + i));
      assertTrue(wrong.recall(Bytes.utf8("old")));
    }

    assertFalse(wrong.recall(Bytes.utf8("guess0")));
    assertTrue(wrong.recall(Bytes.utf8("guess1")));
  }
}
