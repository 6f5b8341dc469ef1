package synod.replica;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import java.util.Map;
import java.util.TreeMap;
import synod.config.Settings;
import synod.diagnostics.RoleName;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.RoleInput;
import synod.replica.remote.AkkaCluster;
import synod.replica.remote.Sealed;

/** Sends ring messages, such as the token, to the electors of other replicas by Akka remoting. */
public final class RemoteElectors {
  /** Reaches no replica. */
  static final RemoteElectors NONE = new RemoteElectors(Map.of());

  private final Map<ReplicaId, ActorRef<RoleInput<Message.ToElector>>> electors;

  private RemoteElectors(Map<ReplicaId, ActorRef<RoleInput<Message.ToElector>>> electors) {
    this.electors = electors;
  }

  /**
   * Resolves the peers' electors by actor path alone, so that the references survive a restart of a
   * peer.
   */
  public static RemoteElectors resolve(ActorSystem<?> system, Settings settings, ReplicaId self) {
    Map<ReplicaId, ActorRef<RoleInput<Message.ToElector>>> others = new TreeMap<>();
    for (Settings.Member member : settings.replicas()) {
      if (!member.id().equals(self)) {
        String path = AkkaCluster.address(settings, member) + "/user/" + RoleName.ELECTOR;
        others.put(member.id(), ActorRefResolver.get(system).resolveActorRef(path));
      }
    }
    return new RemoteElectors(others);
  }

  /** Drops a message for an unknown replica. */
  public void send(Envelope<Message.ToElector> envelope) {
    send(envelope.to(), envelope);
  }

  void send(Sealed<Message.ToElector> sealed) {
    send(sealed.envelope().to(), sealed);
  }

  private void send(ReplicaId to, RoleInput<Message.ToElector> input) {
    ActorRef<RoleInput<Message.ToElector>> elector = electors.get(to);
    if (elector != null) {
      elector.tell(input);
    }
  }
}
