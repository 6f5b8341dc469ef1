package synod.tools.console.explain;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.tools.console.remote.ReplicaFields;

/** Replica 2 has closed an election a minute ago, in round 4 of epoch 1, and replica 1 has won. */
class LeadershipOriginTest {
  private static final ReplicaFields CLOSER =
      fields(
          2, "elected.winner=1 elected.round=1099511627780 last.elected.at=1000000 now=61000000");

  private static ReplicaFields fields(int id, String arguments) {
    Map<String, String> fields = new TreeMap<>();
    for (String argument : arguments.split(" +", -1)) {
      fields.put(
          argument.substring(0, argument.indexOf('=')),
          argument.substring(argument.indexOf('=') + 1));
    }
    return new ReplicaFields(id, fields);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          led.ballot=1.4.1                                                  | in round 4,
          led.ballot=1.5.1 stooddown.ballot=1.3.1                           | in round 4,
          led.ballot=1.4.1 takeover.leads=yes last.takeoverended.at=9       | in round 4,
          led.ballot=1.9.1 stooddown.ballot=1.4.1                           | no replica that
          led.ballot=1.9.1 uptime_ms=30000                                  | no replica that
          led.ballot=2.1.1 stooddown.ballot=1.4.1                           | members changed
          stooddown.ballot=1.4.1 takeover.leads=yes last.takeoverended.at=9 | asked to lead
          stooddown.ballot=1.4.1 takeover.leads=no last.takeoverended.at=9  | no replica that
          stooddown.ballot=1.4.1 takeover.leads=yes last.takeoverended.at=4 | no replica that
          """)
  void tellsOfAnElectionOnlyIfItsWinnerHasLedEverSince(String arguments, String expected) {
    ReplicaFields leader = fields(1, "uptime_ms=90000 last.stooddown.at=5 " + arguments);

    String first = LeadershipOrigin.lines(leader, List.of(leader, CLOSER)).get(0);

    assertTrue(first.contains(expected), first);
  }
}
