package synod.replica.hosting;

import synod.paxos.Message;

/** All that a replica needs a host for. */
public record HostedRoles(
    HostedRole<Message.ToProposer> proposer,
    HostedRole<Message.ToAcceptor> acceptor,
    HostedRole<Message.ToLearner> learner,
    HostedRole<Message.ToElector> elector,
    HostedGateway gateway) {}
