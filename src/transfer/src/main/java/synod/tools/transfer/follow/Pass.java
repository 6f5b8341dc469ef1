package synod.tools.transfer.follow;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.transfer.follow.DatabaseMapping.SourceKey;

/**
 * Names all keys of the masters, page by page, and then those that only the store has. A sample
 * names only the first few, and no large ones.
 */
final class Pass {
  private static final String PAGE = "400";
  private static final long SAMPLE_KEYS = 1000;
  private static final long SAMPLE_BYTES = 4 << 20;

  private final Source source;
  private final Target target;
  private final boolean isSample;
  private final Deque<Part> parts = new ArrayDeque<>();
  private String cursor = "0";
  private long ofSource;
  private long ofStore;
  private long bytes;

  /** A database of the source; at a master, or else in the store. */
  private record Part(Optional<Upstream> server, int database) {}

  Pass(Source source, Target target, boolean isSample) throws ConsoleCommand.Failed {
    this.source = source;
    this.target = target;
    this.isSample = isSample;
    Optional<Integer> only = target.scope().only();
    for (Upstream server : source.links()) {
      for (int database : only.isPresent() ? List.of(only.get()) : server.databases()) {
        parts.add(new Part(Optional.of(server), database));
      }
    }
    for (int database : target.state().databases()) {
      parts.add(new Part(Optional.empty(), target.scope().source(database)));
    }
  }

  boolean isSample() {
    return isSample;
  }

  boolean isOver() {
    return parts.isEmpty();
  }

  /** How many keys of the masters it has named. */
  long keys() {
    return ofSource;
  }

  /** The page may be empty. */
  List<SourceKey> next() throws ConsoleCommand.Failed {
    Part part = parts.element();
    List<String> names;
    if (part.server().isPresent()) {
      part.server().get().select(part.database());
      names = scan(part.server().get());
      ofSource += names.size();
      names = isSample ? small(part.server().get(), names) : names;
    } else {
      names = scan(target.in(target.scope().target(part.database())));
      ofStore += names.size();
      names = onlyInStore(part.database(), names);
    }
    if (cursor.equals("0")) {
      parts.remove();
    }
    if (isSample && (part.server().isPresent() ? ofSource : ofStore) >= SAMPLE_KEYS) {
      parts.removeIf(other -> other.server().isPresent() == part.server().isPresent());
      cursor = "0";
    }
    return names.stream().map(name -> new SourceKey(part.database(), name)).toList();
  }

  private List<String> scan(CommandSender server) throws ConsoleCommand.Failed {
    List<RespReply> page = server.callSure("SCAN", cursor, "COUNT", PAGE).array();
    cursor = page.get(0).raw();
    return page.get(1).array().stream().map(RespReply::raw).toList();
  }

  private List<String> small(CommandSender server, List<String> names)
      throws ConsoleCommand.Failed {
    List<RespReply> sizes =
        server.call(names.stream().map(name -> List.of("MEMORY", "USAGE", name)).toList());
    List<String> small = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      if (sizes.get(i) instanceof RespReply.Whole size && bytes + size.number() <= SAMPLE_BYTES) {
        bytes += size.number();
        small.add(names.get(i));
      }
    }
    return small;
  }

  private List<String> onlyInStore(int database, List<String> names) throws ConsoleCommand.Failed {
    List<String> absent = new ArrayList<>();
    for (Upstream server : source.links()) {
      List<String> own = names.stream().filter(name -> source.owns(server, name)).toList();
      if (!own.isEmpty()) {
        server.select(database);
        List<RespReply> exist = server.callEach("EXISTS", own);
        for (int i = 0; i < own.size(); i++) {
          if (!exist.get(i).equals(new RespReply.Whole(1))) {
            absent.add(own.get(i));
          }
        }
      }
    }
    return absent;
  }
}
