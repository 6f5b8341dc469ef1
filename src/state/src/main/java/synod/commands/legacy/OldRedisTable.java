package synod.commands.legacy;

import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Database;
import synod.commands.script.RedisTable;
import synod.commands.script.ScriptCalls;
import synod.commands.script.ScriptValues;
import synod.lua.Lua;
import synod.lua.LuaRun;
import synod.lua.LuaTable;
import synod.lua.TableTemplate;

/** The table {@code redis} below {@link Level#FUNCTIONS}: fewer entries, and errors of its own. */
class OldRedisTable extends RedisTable {
  private static final String VERSION = "7.2.0";

  private static final TableTemplate OF_LEVEL_7 =
      new TableTemplate((budget, rules) -> {
        LuaTable redis = basics(budget);
        addCheckOfRights(redis);
        addRedisVersion(redis, VERSION);
        return redis;
      });

  private static final TableTemplate OF_LEVEL_1 =
      new TableTemplate((budget, rules) -> basics(budget));

  OldRedisTable(Database database, LuaRun run, ScriptValues values, ScriptCalls calls) {
    super(database, run, values, calls);
  }

  @Override
  protected TableTemplate template() {
    return OF_LEVEL_7;
  }

  @Override
  protected Object misused(String problem) {
    throw error(problem);
  }

  @Override
  protected Object useProtocol(Object[] passed) {
    return values.useProtocol(passed);
  }

  @Override
  protected Object setReplication(Object[] passed) {
    return Lua.NIL;
  }

  @Override
  protected Bytes text(Object value) {
    return ScriptValues.text(value, database.dialect());
  }

  @Override
  protected void checkLog(Object[] passed) {
    if (passed.length < 2 || !(passed[0] instanceof Double)) {
      throw error("redis.log() requires a level and a message");
    }
  }

  /** It has no version and no {@code acl_check_cmd}. */
  static final class OfLevel1 extends OldRedisTable {
    OfLevel1(Database database, LuaRun run, ScriptValues values, ScriptCalls calls) {
      super(database, run, values, calls);
    }

    @Override
    protected TableTemplate template() {
      return OF_LEVEL_1;
    }
  }
}
