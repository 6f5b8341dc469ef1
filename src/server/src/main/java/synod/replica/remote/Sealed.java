package synod.replica.remote;

import synod.base.Bytes;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.RoleInput;

/**
 * An envelope that comes by Akka remoting, with the proof of its sender. Without certificates any
 * local program can send to an actor. It can also repeat what it has seen, but the protocol allows
 * for duplicates.
 *
 * @param seal see {@link synod.transport.PeerTrust#seal}
 */
public record Sealed<M extends Message>(Envelope<M> envelope, Bytes seal) implements RoleInput<M> {}
