package synod.tools.transfer.follow;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.transfer.copy.ImportSource;
import synod.tools.transfer.copy.Masters.Master;
import synod.tools.transfer.values.ExpiryTimes;

/**
 * One server of the source for the life of one link: as its replica, and as an ordinary client.
 *
 * <p>A call throws an {@link UncheckedIOException} while the server does not serve, and if it has
 * another history than the link. So the keys of a server that has lost its data are never taken for
 * the truth.
 */
final class Upstream implements CommandSender, AutoCloseable {
  private static final List<String> NOT_NOW =
      List.of("LOADING ", "BUSY ", "MASTERDOWN ", "CLUSTERDOWN ", "TRYAGAIN ");

  private final Master master;
  private final ImportSource named;
  private final ExpiryTimes times;
  private final Map<String, String> history;
  private final Optional<StreamPosition> from;
  private final ReplicationLink link;
  private final Lag lag = new Lag();
  private Optional<ImportSource> client = Optional.empty();
  private Optional<CommandStream> stream = Optional.empty();

  /** {@code known}: the positions of which one may be that of this server. */
  Upstream(ImportSource named, Master master, CommandSender store, List<StreamPosition> known)
      throws IOException {
    this.master = master;
    this.named = named;
    Optional<ImportSource> opened = Optional.empty();
    try {
      ImportSource server = named.at(master);
      opened = Optional.of(server);
      server.callSure("DBSIZE"); // fails while the server loads its data
      this.times = ExpiryTimes.between(server, store);
      this.history = server.info("replication");
      this.from = ownOf(known, history);
      this.link = new ReplicationLink(server.connection(), from.filter(at -> !at.isCopying()));
      opened = Optional.empty();
    } catch (ConsoleCommand.Failed e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      opened.ifPresent(ImportSource::close);
    }
  }

  /** After a promotion or a restart, a server tells its former id as the second one. */
  private static Optional<StreamPosition> ownOf(
      List<StreamPosition> known, Map<String, String> history) {
    return withId(known, history.getOrDefault("master_replid", ""))
        .or(() -> withId(known, history.getOrDefault("master_replid2", "")));
  }

  private static Optional<StreamPosition> withId(List<StreamPosition> known, String id) {
    return known.stream().filter(at -> at.replicationId().equals(id)).findFirst();
  }

  Master master() {
    return master;
  }

  ExpiryTimes times() {
    return times;
  }

  ReplicationLink link() {
    return link;
  }

  Lag lag() {
    return lag;
  }

  /** How far the store had followed this server before; empty if it has another history. */
  Optional<StreamPosition> from() {
    return from;
  }

  /** Whether a copy at this position has all changes that the store has got from this server. */
  boolean continuesWith(StreamPosition copy) {
    if (from.isEmpty() || copy.offset() < from.get().offset()) {
      return false;
    }
    String forked = history.getOrDefault("second_repl_offset", "");
    return copy.replicationId().equals(from.get().replicationId())
        || (copy.replicationId().equals(history.get("master_replid"))
            && forked.matches("[0-9]{1,18}")
            && Long.parseLong(forked) > from.get().offset());
  }

  // ---------------------------------------------------------------- the stream

  /** The store has all changes up to here. */
  void streamFrom(StreamPosition start) {
    link.rdb().close();
    stream = Optional.of(new CommandStream(link.commands(), start));
    applied();
  }

  boolean isStreaming() {
    return stream.isPresent();
  }

  CommandStream stream() {
    return stream.orElseThrow();
  }

  /** The store has all commands that were read. */
  void applied() {
    lag.storeIsAt(stream().position().offset());
    link.acknowledge(stream().position().offset());
  }

  /**
   * Asks where the stream ends now. Empty if the server does not answer, or is a replica that has
   * lost its master.
   */
  OptionalLong measure() throws ConsoleCommand.Failed {
    long now = System.nanoTime();
    try {
      Map<String, String> info = ImportSource.fieldsOfInfo(callOne("INFO", "replication"));
      String offset = info.getOrDefault("master_repl_offset", "");
      if (!isOfLink(info)
          || "down".equals(info.get("master_link_status"))
          || !offset.matches("[0-9]{1,18}")) {
        return OptionalLong.empty();
      }
      lag.sourceIsAt(Long.parseLong(offset), now);
      return OptionalLong.of(Long.parseLong(offset));
    } catch (UncheckedIOException unreachable) {
      return OptionalLong.empty();
    }
  }

  private boolean isOfLink(Map<String, String> info) {
    return stream().position().replicationId().equals(info.get("master_replid"));
  }

  // ---------------------------------------------------------------- as a client

  @Override
  public List<RespReply> call(List<List<String>> commands) throws ConsoleCommand.Failed {
    try {
      List<RespReply> replies = client().call(commands);
      for (RespReply reply : replies) {
        if (reply instanceof RespReply.Failure failure
            && NOT_NOW.stream().anyMatch(failure.message()::startsWith)) {
          throw new ConsoleCommand.Failed(failure.message());
        }
      }
      return replies;
    } catch (ConsoleCommand.Failed e) {
      closeClient();
      if (e.code().isPresent()) {
        throw e;
      }
      throw new UncheckedIOException(new IOException(e.getMessage(), e));
    }
  }

  private ImportSource client() throws ConsoleCommand.Failed {
    if (client.isEmpty()) {
      client = Optional.of(named.at(master));
      if (!isOfLink(client.get().info("replication"))) {
        throw new ConsoleCommand.Failed(master.name() + " has another history than its link");
      }
    }
    return client.get();
  }

  private void closeClient() {
    client.ifPresent(ImportSource::close);
    client = Optional.empty();
  }

  @Override
  public void close() {
    closeClient();
    link.close();
  }
}
