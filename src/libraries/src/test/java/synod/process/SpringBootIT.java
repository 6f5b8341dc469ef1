package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.process.FollowingPrograms.FIRST;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import redis.clients.jedis.Jedis;
import synod.fixtures.Waits;
import synod.process.FollowingLibraries.Store;

/**
 * Applications with the properties, users and lock of docs/use/clients.md#spring-boot. Jedis brings
 * the pool that the page advises.
 */
@Tag("full")
@Tag("libraries")
@Tag("alone")
final class SpringBootIT {
  private static final String ADDRESSES = "10.0.0.1:7001,10.0.0.2:7001,10.0.0.3:7001";
  private static final String ENVIRONMENT = "SHOP_PASSWORD=of-shop\nFINDER_PASSWORD=of-finder\n";

  private final Processes processes = new Processes();
  private final List<Runnable> closers = new CopyOnWriteArrayList<>();

  /** The instances that have been told that they lead, and not yet that they have ceased to. */
  private final AtomicInteger leaders = new AtomicInteger();

  private final AtomicInteger mostLeaders = new AtomicInteger();

  @TempDir private Path directory;
  private ManualPage page;

  @BeforeEach
  void startAStoreWithUsers() throws IOException {
    page = ManualPage.read("use/clients.md");
    processes.requirePassword("only-for-operators");
    processes.startThree(directory);
    processes.makeLeader(FIRST);
    try (Jedis operator = processes.connect(FIRST)) {
      page.createUser(operator, "finder", "of-finder");
      ManualPage.read("operate/security.md").createUser(operator, "shop", "of-shop");
      operator.aclSetUser("shop", "~" + FollowingPrograms.STOP);
    }
    processes.ids().forEach(this::logInOnce);
  }

  /**
   * A user's first login at a replica computes a slow hash. On a busy machine that outlasts the
   * timeout, and Lettuce then does without the events of that sentinel.
   */
  private void logInOnce(int replica) {
    try (Jedis jedis = processes.connect(replica)) {
      jedis.auth("finder", "of-finder");
      jedis.auth("shop", "of-shop");
    }
  }

  @AfterEach
  void stop() {
    try (processes) {
      closers.reversed().forEach(Runnable::run);
    }
  }

  @Test
  void callsGoOnWhenAReplicaIsFrozenOrKilled() throws Exception {
    StringRedisTemplate template = new StringRedisTemplate(startApplication());
    try (FollowingPrograms programs = new FollowingPrograms(processes, directory)) {
      programs.startInJava("shop:spring-boot", () -> store(template));

      programs.survive(programs::freezeAndKillTheFirst);
    }
    for (int id : processes.others(FIRST)) {
      assertEquals(List.of(), processes.call(id, "ACL", "LOG"), "refusals");
    }
  }

  @Test
  void oneInstanceLeadsWhileReplicasAreFrozen() {
    Duration expiry =
        Duration.ofMillis(Long.parseLong(page.find("new RedisLockRegistry\\(.* (\\d+)\\)")));
    startCandidate(expiry);
    awaitLeader();

    // The rival starts afterwards. Otherwise it could be stuck at the frozen replica too.
    processes.process(FIRST).pause();
    startCandidate(expiry);
    assertFalse(
        Waits.holdsWithin(expiry.multipliedBy(3).dividedBy(2), () -> mostLeaders.get() > 1),
        "two instances lead");
    awaitLeader();

    processes.others(FIRST).forEach(id -> processes.process(id).pause());
    assertTrue(
        Waits.holdsWithin(expiry.minusSeconds(1), () -> leaders.get() == 0),
        "an instance that reaches no replica leads until its lock expires");

    processes.ids().forEach(id -> processes.process(id).resume());
    awaitLeader();
    assertEquals(1, mostLeaders.get());
  }

  private void awaitLeader() {
    Await.until("an instance leads", () -> leaders.get() > 0, processes::lastLines);
  }

  private RedisConnectionFactory startApplication() {
    String properties = page.find("(?s)```properties\n(.*?)```");
    ConfigurableApplicationContext application =
        SpringBoot.start(properties.replace(ADDRESSES, processes.addresses()) + ENVIRONMENT);
    closers.add(application::close);
    LettuceConnectionFactory factory = application.getBean(LettuceConnectionFactory.class);
    Await.until("the application connects", () -> connects(factory), processes::lastLines);
    return factory;
  }

  /** On a busy machine, a cold JVM can miss the timeout. The page says what to do then. */
  private static boolean connects(LettuceConnectionFactory factory) {
    try {
      new StringRedisTemplate(factory).hasKey("shop:any");
      return true;
    } catch (DataAccessException e) {
      System.out.println("the first call fails: " + e.getMostSpecificCause());
      factory.resetConnection();
      return false;
    }
  }

  private void startCandidate(Duration expiry) {
    RedisConnectionFactory factory = startApplication();
    RedisLockRegistry locks = new RedisLockRegistry(factory, "shop", expiry.toMillis());
    var initiator = new LockRegistryLeaderInitiator(locks, new CountedCandidate());
    closers.add(locks::destroy);
    closers.add(initiator::destroy);
    initiator.start();
  }

  private final class CountedCandidate extends DefaultCandidate {
    @Override
    public void onGranted(Context context) {
      mostLeaders.accumulateAndGet(leaders.incrementAndGet(), Math::max);
    }

    @Override
    public void onRevoked(Context context) {
      leaders.decrementAndGet();
    }
  }

  private static Store store(StringRedisTemplate template) {
    return new Store() {
      @Override
      public boolean exists(String key) {
        return template.hasKey(key);
      }

      @Override
      public void add(String set, String member) {
        template.opsForSet().add(set, member);
      }

      @Override
      public String take(String queue) {
        return template.opsForList().rightPop(queue, Duration.ofSeconds(1));
      }
    };
  }
}
