package synod.server.monitoring;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.commands.CalledCommands;
import synod.paxos.ReplicaId;
import synod.server.call.CommandTable;
import synod.server.call.StoreEvents;
import synod.store.log.SessionId;

/** Counts and shows the commands of the scripts that this replica's clients have sent. */
public record ScriptMonitor(ReplicaId self, CommandTable commands, CommandMonitor monitor)
    implements StoreEvents.Listener {
  @Override
  public boolean wantsScripts(OptionalLong session) {
    return session.isEmpty() || SessionId.of(session.getAsLong()).replica().equals(self);
  }

  @Override
  public void scriptsCalled(CalledCommands called) {
    called.counts().forEach(this::count);
    if (monitor.isWatched()) {
      for (CalledCommands.Call call : called.first()) {
        List<Bytes> shown = CommandTable.truncate(call.arguments());
        monitor.show(CommandMonitor.line(call.database(), "lua", shown));
      }
      monitor.dropped(called.unlisted());
    }
  }

  private void count(String name, CalledCommands.Count count) {
    List<Bytes> words = Stream.of(name.split(" ")).map(Bytes::utf8).toList();
    commands
        .find(words.get(0))
        .ifPresent(
            spec -> spec.resolve(words).stats().recordScripted(count.calls(), count.failed()));
  }

  @Override
  public void skipped() {}
}
