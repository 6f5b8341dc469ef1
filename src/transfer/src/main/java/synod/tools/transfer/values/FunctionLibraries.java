package synod.tools.transfer.values;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import synod.client.ErrorCode;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

/** Reads the libraries of {@code FUNCTION LOAD}. They belong to no database. */
public final class FunctionLibraries {
  private FunctionLibraries() {}

  /** The texts by their names. A server before Redis 7 has none. */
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

  /** The same, or none if the user {@linkplain #isDenied may not read them}. */
  public static Map<String, String> readIfAllowed(CommandSender server)
      throws ConsoleCommand.Failed {
    return isDenied(server) ? Map.of() : read(server);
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

  /** Whether the user lacks the right to read them. */
  public static boolean isDenied(CommandSender server) throws ConsoleCommand.Failed {
    RespReply none = server.callOne("FUNCTION", "LIST", "LIBRARYNAME", "");
    return none.is(ErrorCode.NOPERM);
  }
}
