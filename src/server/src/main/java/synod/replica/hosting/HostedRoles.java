package synod.replica.hosting;

import synod.paxos.Message;

/** The four roles and the gateway of a replica, ready to be run by actors or by the event loop. */
public record HostedRoles(
    HostedRole<Message.ToProposer> proposer,
    HostedRole<Message.ToAcceptor> acceptor,
    HostedRole<Message.ToLearner> learner,
    HostedRole<Message.ToElector> elector,
    HostedGateway gateway) {}
