package synod.tools.transfer.values;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import synod.client.ErrorCode;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;

/** Reads and copies the libraries of {@code FUNCTION LOAD}. They belong to no database. */
public final class FunctionLibraries {
  private FunctionLibraries() {}

  /** The texts by their names. A server before Redis 7 or below level 8 has none. */
  public static Map<String, String> read(CommandSender server) throws ConsoleCommand.Failed {
    Map<String, String> texts = new TreeMap<>();
    RespReply all = server.callOne("FUNCTION", "LIST");
    if (all.is(ErrorCode.ERR)) {
      return texts;
    }
    for (RespReply library : all.array()) {
      // One at a time, so that no reply is too large. The pattern ignores the case.
      String name = field(library, "library_name");
      for (RespReply found :
          server.callSure("FUNCTION", "LIST", "LIBRARYNAME", name, "WITHCODE").array()) {
        texts.put(field(found, "library_name"), field(found, "library_code"));
      }
    }
    return texts;
  }

  private static String field(RespReply library, String name) throws ConsoleCommand.Failed {
    if (library.field(name) instanceof RespReply.Text text) {
      return text.raw();
    }
    throw new ConsoleCommand.Failed("FUNCTION LIST: the answer has no " + name);
  }

  public static List<String> load(String text) {
    return List.of("FUNCTION", "LOAD", "REPLACE", text);
  }

  /**
   * Loads the libraries of the source, in place of those with the same names. Returns a line for
   * each one that the store refuses.
   */
  public static List<String> copy(CommandSender source, CommandSender store, Screen screen)
      throws ConsoleCommand.Failed {
    if (isDenied(source)) {
      screen.print("not read: libraries of functions, since the source refuses FUNCTION LIST");
      return List.of();
    }
    Map<String, String> texts = read(source);
    List<String> refused = new ArrayList<>();
    for (Map.Entry<String, String> library : texts.entrySet()) {
      if (store.call(List.of(load(library.getValue()))).get(0) instanceof RespReply.Failure no) {
        refused.add("library " + library.getKey() + " could not be copied: " + no.message());
      }
    }
    if (!texts.isEmpty()) {
      int copied = texts.size() - refused.size();
      screen.print("libraries", copied, "libraries of functions: " + copied);
    }
    return refused;
  }

  /** A user that was made for an earlier version of this tool may lack the right. */
  public static boolean isDenied(CommandSender server) throws ConsoleCommand.Failed {
    RespReply none = server.callOne("FUNCTION", "LIST", "LIBRARYNAME", "");
    return none.is(ErrorCode.NOPERM);
  }
}
