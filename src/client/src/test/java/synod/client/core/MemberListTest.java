package synod.client.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.client.core.Replies.Failure;

class MemberListTest {
  /** An answer without {@code self}. Members have their addresses as ids. */
  static List<Object> reply(long epoch, String... replicas) {
    List<Object> fields = new ArrayList<>(arguments("epoch", "" + epoch, "quorums", "2 2"));
    for (String replica : replicas) {
      int colon = replica.lastIndexOf(':');
      String line =
          String.format(
              Locale.ROOT,
              "host=%s artery=2551 link=2561 client=%s priority=0 role=voter disk=unknown",
              replica.substring(0, colon),
              replica.substring(colon + 1));
      fields.addAll(arguments("member." + replica, line));
    }
    return fields;
  }

  private static List<Object> arguments(String... arguments) {
    return Stream.of(arguments).<Object>map(argument -> argument.getBytes(UTF_8)).toList();
  }

  @Test
  void takesTheAnnouncedAddressesUnlessItIsInTheNetworkOfTheReplicas() {
    List<Object> reply =
        arguments(
            "epoch", "1",
            "self", "1",
            "member.1", "host=a artery=1 client=7001 votes=yes announce_host=x announce_port=6001",
            "member.2", "host=b artery=1 client=7001 votes=yes announce_host=::1 announce_port=2",
            "member.3", "host=c artery=1 client=7001 votes=yes");

    assertEquals(
        Map.of("1", "x:6001", "2", "[::1]:2", "3", "c:7001"),
        MemberList.read(reply, "localhost:7777").orElseThrow().addresses());
    assertEquals(
        Map.of("1", "a:7001", "2", "b:7001", "3", "c:7001"),
        MemberList.read(reply, "a:7001").orElseThrow().addresses());
  }

  @Test
  void readsWhichMembersAreHidden() {
    List<Object> reply =
        arguments(
            "epoch", "1",
            "member.1", "host=a client=7001 votes=yes",
            "member.2", "host=b client=7001 votes=no",
            "member.3", "host=c client=7001 votes=no announce_host=x announce_port=3 hidden=yes");

    assertEquals(List.of("x:3"), MemberList.read(reply, "a:7001").orElseThrow().hidden());
  }

  @Test
  void readsTheAddressesForClients() {
    List<Object> reply = reply(3, "10.0.0.1:7001", "::1:7002");
    reply.addAll(arguments("self", "10.0.0.1:7001"));

    MemberList list = MemberList.read(reply, "a:1").orElseThrow();

    assertEquals(3, list.epoch());
    assertEquals(
        Map.of("10.0.0.1:7001", "10.0.0.1:7001", "::1:7002", "[::1]:7002"), list.addresses());
    assertTrue(list.hasSelf());
    assertFalse(MemberList.read(reply(3, "a:1"), "a:1").orElseThrow().hasSelf());
  }

  /** The sender's thread must survive all of them. */
  @Test
  void withoutMembersThereIsNoList() {
    for (Object reply :
        List.of(
            new Failure("ERR unknown subcommand"),
            Replies.NIL,
            7L,
            List.of(1L, 2L, 3L),
            reply(1),
            reply(-1, "a:1"),
            arguments("epoch", "x", "member.1", "host=a client=1"))) {
      assertEquals(Optional.empty(), MemberList.read(reply, "a:1"), reply.toString());
    }
  }
}
