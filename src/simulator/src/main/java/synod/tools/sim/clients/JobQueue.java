package synod.tools.sim.clients;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.store.StoreReader;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;

/** The keys in which {@link Workers} wait for jobs. */
enum JobQueue {
  URGENT("jobs:urgent"),
  NORMAL("jobs:normal"),
  SORTED("jobs:sorted"),
  /** Its consumers acknowledge nothing, so each entry that was read stays pending. */
  STREAM("jobs:stream");

  static final String GROUP = "workers";

  private final String key;

  JobQueue(String key) {
    this.key = key;
  }

  String key() {
    return key;
  }

  /** The command that adds a job. */
  List<String> add(String job, long number) {
    return switch (this) {
      case URGENT, NORMAL -> List.of("lpush", key, job);
      case SORTED -> List.of("zadd", key, Long.toString(number), job);
      case STREAM -> List.of("xadd", key, number + "-0", "job", job);
    };
  }

  /** The command that makes the stream and its group, unless they exist. */
  static List<String> createGroup() {
    return List.of("xgroup", "create", STREAM.key, GROUP, "0", "mkstream");
  }

  /** Whether a worker could get a job from this state. */
  boolean hasJob(StoreReader state, int database) {
    if (this != STREAM) {
      return state.versions(database, words(key)).get(0) > 0;
    }
    return read(state, database, "xpending", key, GROUP) instanceof Reply.Array summary
        && !summary.items().get(0).equals(read(state, database, "xlen", key));
  }

  /** All jobs in the key. */
  Reply jobs(StoreReader state, int database) {
    return switch (this) {
      case URGENT, NORMAL -> read(state, database, "lrange", key, "0", "-1");
      case SORTED -> read(state, database, "zrange", key, "0", "-1");
      case STREAM -> read(state, database, "xrange", key, "-", "+");
    };
  }

  /** The consumer for which the job with this number is pending. */
  static Optional<String> consumerOf(String number, StoreReader state, int database) {
    Reply pending = read(state, database, "xpending", STREAM.key, GROUP, number, number, "1");
    return Reply.itemsOf(pending).stream()
        .map(entry -> ((Reply.Bulk) Reply.itemsOf(entry).get(1)).bytes().utf8())
        .findFirst();
  }

  private static Reply read(StoreReader state, int database, String... request) {
    return state.read(words(request), CallLimits.NONE.in(database));
  }

  private static List<Bytes> words(String... request) {
    return Command.Call.of(request).arguments();
  }
}
