package synod.tools.transfer.copy;

import java.util.ArrayList;
import java.util.List;
import synod.tools.console.keys.Sink;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.transfer.values.KeyReader;

/**
 * Joins short writes to one key into calls of a script. A stream needs a command for each entry,
 * and each would wait for a slot of its own. Unlike a pipeline, a script keeps its order when it is
 * sent again; unlike a transaction, it can have a number in a session.
 */
final class ScriptBatch implements Sink<List<String>> {
  /** Each command has the number of its arguments before it. The first error is the reply. */
  private static final String SCRIPT =
      """
      local at = 1
      while at <= #ARGV do
        local last = at + tonumber(ARGV[at])
        local reply = redis.pcall(unpack(ARGV, at + 1, last))
        if type(reply) == 'table' and reply.err then return reply end
        at = last + 1
      end
      """;

  private static final int MAX_ARGUMENTS = 1000;

  private final String key;
  private final Sink<List<String>> commands;
  private final List<String> arguments = new ArrayList<>();
  private long bytes;

  ScriptBatch(String key, Sink<List<String>> commands) {
    this.key = key;
    this.commands = commands;
  }

  @Override
  public void accept(List<String> command) throws ConsoleCommand.Failed {
    long size = command.stream().mapToLong(String::length).sum();
    if (!fits(command.size(), size)) {
      flush();
    }
    if (fits(command.size(), size)) {
      arguments.add(String.valueOf(command.size()));
      arguments.addAll(command);
      bytes += size;
    } else {
      commands.accept(command);
    }
  }

  private boolean fits(int count, long size) {
    return arguments.size() + count < MAX_ARGUMENTS && bytes + size < KeyReader.LARGE;
  }

  void flush() throws ConsoleCommand.Failed {
    if (!arguments.isEmpty()) {
      List<String> call = new ArrayList<>(List.of("EVAL", SCRIPT, "1", key));
      call.addAll(arguments);
      arguments.clear();
      bytes = 0;
      commands.accept(call);
    }
  }
}
