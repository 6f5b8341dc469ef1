package synod.process.clients;

import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.remote.RemoteActorRefProvider;
import akka.remote.testkit.Blackhole$;
import akka.remote.testkit.Direction;
import akka.remote.testkit.SetThrottle;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.File;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Scanner;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.StreamSupport;
import synod.examples.ClusterMember;
import synod.examples.FencedStorage;

/**
 * The example of a cluster's member as a process: {@code MemberProcess CONFIGURATION PORT STORAGE}.
 * It tells how many members it sees. {@code cut PORT} on standard input cuts it off from another
 * member.
 */
final class MemberProcess {
  private MemberProcess() {}

  public static void main(String[] arguments) {
    String port = arguments[1];
    URI storage = URI.create(arguments[2]);
    Config config =
        ConfigFactory.parseString("akka.remote.artery.canonical.port = " + port)
            .withFallback(ConfigFactory.parseFile(new File(arguments[0])))
            .withFallback(ConfigFactory.parseResources("examples/cluster.conf"))
            .withFallback(ConfigFactory.defaultReference())
            .resolve();
    ActorSystem<Void> system =
        ClusterMember.start(config, token -> FencedStorage.write(storage, token, port));
    AtomicLong last = new AtomicLong();
    system
        .scheduler()
        .scheduleAtFixedRate(
            Duration.ZERO,
            Duration.ofMillis(100),
            () -> {
              long members = members(system);
              if (last.getAndSet(members) != members) {
                System.out.println("members " + members);
              }
            },
            system.executionContext());
    obey(system);
  }

  private static long members(ActorSystem<Void> system) {
    return StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
        .filter(member -> member.status().equals(MemberStatus.up()))
        .count();
  }

  private static void obey(ActorSystem<Void> system) {
    try (Scanner commands = new Scanner(System.in, StandardCharsets.UTF_8)) {
      while (commands.hasNext()) {
        commands.next("cut");
        cut(commands.nextInt(), system);
      }
    }
  }

  /** Akka drops all messages to and from the other member. */
  private static void cut(int port, ActorSystem<Void> system) {
    Address other = new Address("akka", system.name(), "127.0.0.1", port);
    ExtendedActorSystem classic = (ExtendedActorSystem) Adapter.toClassic(system);
    ((RemoteActorRefProvider) classic.provider())
        .transport()
        .managementCommand(new SetThrottle(other, Direction.Both$.MODULE$, Blackhole$.MODULE$));
  }
}
