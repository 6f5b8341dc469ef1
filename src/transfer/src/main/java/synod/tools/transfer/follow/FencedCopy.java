package synod.tools.transfer.follow;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

/**
 * The store as the classes that copy keys see it. Their writes become steps of the import, and
 * answer {@code OK} unless they are refused.
 */
final class FencedCopy implements CommandSender {
  private static final RespReply OK = new RespReply.Text("OK");
  private static final List<String> WRITES =
      List.of("RESTORE", "DEL", "PEXPIRE", "PEXPIREAT", "PERSIST", "EVAL");

  /** {@code SYNOD DO session number ACKED number}. A step takes effect once without them. */
  private static final int NUMBERING = 6;

  private final FencedStore fence;
  private final CommandSender store;
  private int database;

  /** {@code store}: a connection for reads. The first call must be {@link #select}. */
  FencedCopy(FencedStore fence, CommandSender store) {
    this.fence = fence;
    this.store = store;
  }

  @Override
  public void select(int next) throws ConsoleCommand.Failed {
    store.select(next);
    database = next;
  }

  @Override
  public List<RespReply> call(List<List<String>> commands) throws ConsoleCommand.Failed {
    List<String> first = commands.isEmpty() ? List.of("") : commands.get(0);
    if (first.get(0).equals("MULTI")) {
      List<RespReply> replies = new ArrayList<>(Collections.nCopies(commands.size() - 1, OK));
      replies.add(new RespReply.Items(write(commands.subList(1, commands.size() - 1))));
      return replies;
    }
    if (first.get(0).equals("SYNOD") && first.get(1).equals("DO")) {
      return write(commands.stream().map(each -> each.subList(NUMBERING, each.size())).toList());
    }
    return WRITES.contains(first.get(0)) ? write(commands) : store.call(commands);
  }

  /** A step is refused whole, so its halves are tried until the refused commands are alone. */
  private List<RespReply> write(List<List<String>> commands) throws ConsoleCommand.Failed {
    List<Write> writes = commands.stream().map(command -> new Write(database, command)).toList();
    RespReply reply = fence.commit(writes, Map.of()).map(RespReply.class::cast).orElse(OK);
    if (reply.equals(OK) || commands.size() <= 1) {
      return Collections.nCopies(commands.size(), reply);
    }
    int half = commands.size() / 2;
    List<RespReply> replies = new ArrayList<>(write(commands.subList(0, half)));
    replies.addAll(write(commands.subList(half, commands.size())));
    return replies;
  }
}
