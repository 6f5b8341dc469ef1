package synod.server.net;

import java.util.concurrent.Executor;
import synod.heap.Accounts;
import synod.replica.api.ReplicatedStore;
import synod.server.call.CommandTable;
import synod.server.call.Connections;
import synod.server.call.Holds;
import synod.server.call.RequestLimits;
import synod.server.call.ServerSettings;
import synod.server.call.ServerStats;
import synod.server.call.StoreEvents;
import synod.server.pubsub.PubSub;
import synod.server.tracking.Tracking;
import synod.transport.ClientScheduler;

/** What all connections of a port share. */
public record Shared(
    ServerSettings settings,
    Connections connections,
    CommandTable commands,
    Holds holds,
    Dispatcher executor,
    PubSub pubSub,
    Tracking tracking,
    StoreEvents events,
    ServerStats stats,
    RequestLimits requestLimits,
    Executor slowReads,
    ClientScheduler scheduler,
    Overload overload,
    DepartedWrites departedWrites,
    ReplicatedStore replica,
    Estimates estimates,
    Accounts accounts) {}
