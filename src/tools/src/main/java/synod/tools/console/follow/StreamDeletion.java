package synod.tools.console.follow;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Translates {@code XDELEX} and {@code XACKDEL} of Redis 8.2, which level 8 lacks. The source sends
 * them as its client did, so their effect depends on the groups of the stream.
 */
final class StreamDeletion {
  /**
   * ARGV: the command, its mode, the group of XACKDEL, and ids. A group needs an entry that it has
   * not read yet, or that is pending. XRANGE compares the ids, which no number of Lua can hold.
   */
  private static final String SCRIPT =
      """
      local key, mode = KEYS[1], ARGV[2]
      if redis.call('TYPE', key).ok ~= 'stream' then return end
      local groups = mode == 'KEEPREF' and {} or redis.call('XINFO', 'GROUPS', key)
      local function delete(id)
        for _, group in ipairs(groups) do
          local name, lastRead = group[2], group[8]
          if mode == 'DELREF' then
            redis.call('XACK', key, name, id)
          elseif #redis.call('XRANGE', key, id, lastRead, 'COUNT', 1) == 0
              or #redis.call('XPENDING', key, name, id, id, 1) > 0 then
            return
          end
        end
        redis.call('XDEL', key, id)
      end
      for i = 4, #ARGV do
        if ARGV[1] == 'XDELEX' or redis.call('XACK', key, ARGV[3], ARGV[i]) == 1 then
          delete(ARGV[i])
        end
      end
      """;

  private static final List<String> MODES = List.of("KEEPREF", "DELREF", "ACKED");

  private StreamDeletion() {}

  /** {@code command}: its name is in upper case. The mode may stand before or after the ids. */
  static Translator.Effect translate(int database, List<String> command) {
    String name = command.get(0);
    boolean hasGroup = name.equals("XACKDEL");
    String mode = "KEEPREF";
    List<String> ids = new ArrayList<>();
    int at = hasGroup ? 3 : 2;
    while (at < command.size()) {
      String option = command.get(at++).toUpperCase(Locale.ROOT);
      if (option.equals("IDS")) {
        for (int left = Integer.parseInt(command.get(at++)); left > 0; left--) {
          String id = command.get(at++);
          ids.add(id.contains("-") ? id : id + "-0"); // else it would end a range elsewhere
        }
      } else if (MODES.contains(option)) {
        mode = option;
      } else {
        return new Translator.Unsupported("unknown form of " + name);
      }
    }
    String group = hasGroup ? command.get(2) : "";
    List<String> call =
        new ArrayList<>(List.of("EVAL", SCRIPT, "1", command.get(1), name, mode, group));
    call.addAll(ids);
    return new Translator.Writes(List.of(new Write(database, call)));
  }
}
