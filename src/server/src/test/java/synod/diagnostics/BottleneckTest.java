package synod.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.paxos.Figures;
import synod.paxos.ReplicaId;

class BottleneckTest {
  private static final Optional<Bottleneck> NONE = Optional.empty();
  private static final Optional<Bottleneck> DISK = Bottleneck.of(machine(200, 0, 0), false);

  private final List<String> lines = new ArrayList<>();
  private final BottleneckLog log = new BottleneckLog((begins, text) -> lines.add(text));
  private long now;

  private static Figures machine(long syncMs, long stallMs, int busy, Figures.Peer... links) {
    var loop = new Figures.Loop(stallMs * 1_000, stallMs * 1_000, busy);
    return new Figures(true, syncMs * 1_000, loop, 0, List.of(links));
  }

  private static Figures.Peer link(int peer, boolean isFull, int lossPerMille) {
    var loss = new Figures.Loss(lossPerMille, lossPerMille >= Figures.Loss.HIGH_PER_MILLE);
    return new Figures.Peer(new ReplicaId(peer), 20L * peer, 2_500_000, 1 << 20, isFull, loss);
  }

  private static String text(Figures figures) {
    return Bottleneck.of(figures, false).map(one -> one.kind() + ": " + one.text()).orElse("none");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          49  | 49  | 89 | none
          50  | 0   | 95 | disk: its disk takes 50 ms for a sync
          120 | 150 | 10 | processor: its process gets no processor for 150 ms at a time
          1   | 0   | 90 | processor: its event loop uses 90 % of a processor
          """)
  void judgesTheMachine(long syncMs, long stallMs, int busy, String expected) {
    assertEquals(expected, text(machine(syncMs, stallMs, busy, link(2, false, 19))));
  }

  @Test
  void namesEachSlowLink() {
    assertEquals(
        "link: its link to replica 2 loses 5 % of its packets, and its link to replica 3 is full"
            + " (20.0 Mbit/s, 1024 KiB queued, round trip 60 ms)",
        text(machine(1, 0, 0, link(2, false, 48), link(3, true, 0), link(4, false, 0))));
    assertEquals(
        "link: its links to replicas 2 3 are full (together 40.0 Mbit/s, 2048 KiB queued, round"
            + " trips up to 60 ms)",
        text(machine(1, 0, 0, link(2, true, 0), link(3, true, 0))));
  }

  @Test
  void anOverloadComesFirstAndIsNotLoggedTwice() {
    Optional<Bottleneck> overload = Bottleneck.of(machine(200, 0, 100), true);

    lasts(60, overload);

    assertEquals(Bottleneck.Kind.CLIENTS, overload.orElseThrow().kind());
    assertEquals(List.of(), lines);
  }

  @Test
  void aYoungProcessHasNone() {
    assertEquals(
        "none", text(new Figures(false, 200_000, new Figures.Loop(0, 0, 99), 0, List.of())));
  }

  private void lasts(int seconds, Optional<Bottleneck> bottleneck) {
    for (int i = 0; i < seconds; i++) {
      now += 1_000;
      log.check(bottleneck, now);
    }
  }

  @Test
  void theLogHasTheBeginningAndTheEndOfALastingOne() {
    lasts(4, DISK);
    lasts(1, NONE);
    assertEquals(List.of(), lines);

    for (int i = 0; i < 100; i++) {
      lasts(10, DISK);
      lasts(10, NONE);
    }
    lasts(30, NONE);

    assertEquals(
        List.of("is limited: its disk takes 200 ms for a sync", "is no longer limited by its disk"),
        lines);
  }

  @Test
  void theLogWarnsAtMostOnceInFiveMinutes() {
    for (int minute = 0; minute < 10; minute++) {
      lasts(20, DISK);
      lasts(40, NONE);
    }

    assertEquals(4, lines.size(), lines::toString);
  }
}
