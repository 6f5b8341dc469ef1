package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A script pays for what it makes a replica do, not only for its own steps. */
@Tag("slow")
class HostileLoopsTest {
  @Test
  void eachRoundCostsWhatItMakesAReplicaDo() throws IOException {
    HostileLoops loops = new HostileLoops();
    List<String> cheap = new ArrayList<>();

    for (HostileLoops.Loop loop : HostileLoops.all()) {
      long cost = loops.costOf(loop);
      if (cost < loop.cost()) {
        cheap.add(cost + " steps: " + loop);
      }
    }

    assertEquals(List.of(), cheap);
    assertTrue(HostileLoops.all().size() > 50);
  }
}
