package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.redisson.api.RLongAdder;
import org.redisson.api.RedissonClient;
import org.redisson.api.WorkerOptions;

/** Redisson relies on the answer of {@code PUBLISH}. Its clients use different replicas. */
@Tag("full")
@Tag("libraries")
@ExtendWith(SharedCluster.class)
final class SubscribersIT {
  @Test
  void redissonFindsItsPeersAtAllReplicasThatLive(Processes processes) throws Exception {
    RedissonClient first = LibraryClients.redisson(processes.clientPort(1));
    RedissonClient second = LibraryClients.redisson(processes.clientPort(2));
    try {
      RLongAdder here = first.getLongAdder("sum");
      here.add(1);
      second.getLongAdder("sum").add(10);
      second.getExecutorService("jobs").registerWorkers(WorkerOptions.defaults().workers(3));

      assertEquals(11, here.sum());
      assertEquals(3, first.getExecutorService("jobs").countActiveWorkers());

      second.getTopic("news").addListener(String.class, (channel, message) -> {});
      assertEquals(1, first.getTopic("news").publish("x"));
      processes.process(2).kill();
      processes.awaitLeader(List.of(1, 3));
      Await.until(
          "its subscribers end",
          () -> first.getTopic("news").countSubscribers() == 0,
          processes::lastLines);
      assertEquals(1, here.sumAsync().get(20, TimeUnit.SECONDS));

      processes.start(2);
      Await.until(
          "they are back",
          () -> first.getTopic("news").countSubscribers() == 1,
          processes::lastLines);
    } finally {
      first.shutdown();
      second.shutdown();
    }
  }
}
