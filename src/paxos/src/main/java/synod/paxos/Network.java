package synod.paxos;

/**
 * Carries envelopes, also to roles of the same replica. It may lose, duplicate and reorder them.
 */
public interface Network {
  void send(Envelope<?> envelope);
}
