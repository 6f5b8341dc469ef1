package synod.acl;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import synod.commands.usage.Category;

/**
 * The names that a rule such as {@code -debug} may have. The rules of a Redis or a Valkey must be
 * accepted, also for commands that Synod lacks. A misspelt name must not: it would deny nothing.
 *
 * @param commands the commands of Synod, with subcommands as {@code config|get}
 */
record RuleNames(Set<String> commands) {
  /** In Redis 8 or Valkey 9. A command of a module has a dot in its name, but for vector sets. */
  private static final List<String> OF_OTHERS =
      List.of(
          """
          @array @bloom @cms @cuckoo @json @search @tdigest @timeseries @topk
          acl|load acl|save arcount ardel ardelrange arget argetrange argrep arinfo arinsert
          arlastitems arlen armget armset arnext arop arring arscan arseek arset
          bgrewriteaof client|capa client|import-source clusterscan cluster|addslots
          cluster|addslotsrange cluster|bumpepoch cluster|cancelslotmigrations
          cluster|count-failure-reports cluster|delslots cluster|delslotsrange cluster|failover
          cluster|flushslot cluster|flushslots cluster|forget cluster|getkeysinslot
          cluster|getslotmigrations cluster|links cluster|meet cluster|migrateslots
          cluster|migration cluster|myshardid cluster|replicas cluster|replicate cluster|reset
          cluster|saveconfig cluster|set-config-epoch cluster|setslot cluster|slaves
          cluster|slot-stats cluster|syncslots commandlog commandlog|get commandlog|help
          commandlog|len commandlog|reset config|rewrite debug digest failover hotkeys hotkeys|get hotkeys|help
          hotkeys|reset hotkeys|start hotkeys|stop increx lolwut migrate module|load module|loadex
          module|unload pfdebug pfselftest psync replconf replicaof restore-asking script|debug
          script|show sflush shutdown slaveof sync trimslots vadd vcard vdim vemb vgetattr vinfo
          vismember vlinks vrandmember vrange vrem vsetattr vsim xackdel xcfgset xdelex
          xidmprecord xnack\
          """
              .split("\\s", -1));

  private static final String UNKNOWN = "Unknown command or category name in ACL";

  /** Throws the error of Redis if the rule has an unknown name. {@code shown} is in that error. */
  void check(String rule, String shown) {
    boolean allows = rule.startsWith("+");
    if (!allows && !rule.startsWith("-")) {
      return;
    }
    String name = rule.substring(1).toLowerCase(Locale.ROOT);
    int bar = name.lastIndexOf('|');
    if (isKnown(name)) {
      return;
    }
    String parent = name.substring(0, Math.max(0, bar));
    if (!allows || parent.startsWith("@") || !isKnown(parent)) {
      throw UserRules.error(shown, UNKNOWN);
    }
    if (parent.contains("|")) {
      throw UserRules.error(shown, "Allowing first-arg of a subcommand is not supported");
    }
    if (name.endsWith("|")) {
      throw UserRules.error(shown, "Syntax error");
    }
    if (hasSubcommands(parent)) {
      throw UserRules.error(shown, UNKNOWN);
    }
  }

  private boolean isKnown(String name) {
    if (name.startsWith("@")) {
      return name.equals("@all")
          || OF_OTHERS.contains(name)
          || Category.find(name.substring(1)).isPresent();
    }
    return commands.contains(name) || OF_OTHERS.contains(name) || name.matches("\\w+\\.[\\w|.-]+");
  }

  private boolean hasSubcommands(String command) {
    return Stream.concat(commands.stream(), OF_OTHERS.stream())
        .anyMatch(name -> name.startsWith(command + "|"));
  }
}
