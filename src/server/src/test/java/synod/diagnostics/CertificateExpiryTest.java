package synod.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertificateExpiryTest {
  @Test
  void warnsDailyInTheLastMonthAndAtTheExpiry() {
    List<String> log = new ArrayList<>();
    CertificateExpiry expiry = new CertificateExpiry(log::add);
    Instant end = Instant.parse("2030-01-01T00:00:00Z");

    for (Instant now = end.minus(Duration.ofDays(90));
        !now.isAfter(end);
        now = now.plusSeconds(600)) {
      expiry.check(end, now);
    }

    assertEquals(31, log.size());
    assertTrue(log.get(0).contains("expires on 2030-01-01"), log.get(0));
    assertTrue(log.get(30).contains("has expired"), log.get(30));
  }
}
