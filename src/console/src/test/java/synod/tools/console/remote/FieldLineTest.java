package synod.tools.console.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FieldLineTest {
  @Test
  void dividesTheFieldsFromTheTextBehindThem() {
    assertEquals(
        Optional.of(new FieldLine(Map.of("session", "7", "number", "5"), "set a=1 b=2")),
        FieldLine.parse("session=7 number=5 set a=1 b=2", "session", "number"));
  }

  @Test
  void isEmptyWithoutOneOfTheFields() {
    assertEquals(Optional.empty(), FieldLine.parse("session=7 no answer", "session", "number"));
    assertEquals(Optional.empty(), FieldLine.parse("session=7", "session"));
  }
}
