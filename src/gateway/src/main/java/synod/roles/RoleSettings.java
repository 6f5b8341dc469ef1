package synod.roles;

import synod.gateway.Gateway;
import synod.paxos.learner.Learner;
import synod.paxos.proposer.ProposerSettings;
import synod.ring.ElectorSettings;
import synod.store.log.Command.SessionRequest;

/**
 * The times and sizes of all roles of a replica. They hold in every epoch.
 *
 * @param retain what the log keeps for replicas that catch up
 */
public record RoleSettings(
    ProposerSettings.Timing timing,
    ProposerSettings.Sizes sizes,
    ElectorSettings elections,
    Learner.Settings.Retain retain,
    ProposerSettings.Downtime downtime,
    Clients clients) {

  /**
   * The settings that only the gateway has.
   *
   * @param pendingBytes the bound of the commands without an outcome
   */
  public record Clients(
      int pendingBytes, Gateway.Settings.Timing timing, SessionRequest.Limits sessions) {}
}
