package synod.server.call;

import synod.base.Level;
import synod.store.log.Caller;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;

/**
 * What the log needs to know of a {@code SYNOD DO}, beside the command that it carries.
 *
 * @param caller the user when the request began
 * @param level of the log at that time
 * @param fingerprint of a transaction; 0 for a single command, or if some words are missing
 */
public record Numbering(CommandId id, Caller caller, int level, long fingerprint) {
  /** Older replicas cannot decode {@link CommandId#after}. */
  public Numbering {
    id = level >= Level.ORDERED_NUMBERS ? id : id.withAfter(0);
  }

  /** Whether the log checks the caller and the fingerprint. Older replicas cannot decode them. */
  public boolean isChecked() {
    return level >= Level.OWNED_SESSIONS;
  }

  public SessionRequest.Execute execute(Command command) {
    Command.Numbered numbered = new Command.Numbered(id, command);
    return isChecked()
        ? new SessionRequest.Execute(numbered, caller, fingerprint)
        : new SessionRequest.Execute(numbered);
  }

  /** The refusal of a command that this replica has not kept whole. */
  public SessionRequest.Refuse refuseUnread(String reason) {
    return isChecked()
        ? new SessionRequest.Refuse(id, fingerprint, reason, caller)
        : SessionRequest.Refuse.ofUnread(id, reason);
  }
}
