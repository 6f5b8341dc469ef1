package synod.replica;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.UserText;
import synod.store.KvStateMachine;

/** Writes the lines of {@code redis.log} to the log file. */
final class ScriptLog implements KvStateMachine.ApplyListener {
  private static final Logger LOG = LoggerFactory.getLogger(ScriptLog.class);

  @Override
  public void logged(List<String> lines) {
    lines.forEach(line -> LOG.info("a script says: {}", UserText.inLine(line)));
  }

  @Override
  public void skipped() {}
}
