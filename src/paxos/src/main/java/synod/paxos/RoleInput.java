package synod.paxos;

/**
 * The input of an actor that hosts a role: an {@link Envelope}, or a signal of its own replica,
 * which package {@code replica} defines. With the type parameter, a prepare that is sent to a
 * learner does not compile.
 */
public interface RoleInput<M extends Message> {}
