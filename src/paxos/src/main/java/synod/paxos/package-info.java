/**
 * Multi-Paxos: the protocol, without network, disk, threads or clocks.
 *
 * <p>Three roles agree on one batch of commands for each slot of a log. The {@link
 * synod.paxos.proposer.Proposer} makes ballots and proposes, the {@link
 * synod.paxos.acceptor.Acceptor} promises and accepts, and the {@link synod.paxos.learner.Learner}
 * applies what a quorum has accepted. {@link synod.paxos.Message} shows the message flow. The
 * surroundings are interfaces: {@link synod.paxos.Journal}, {@link
 * synod.paxos.learner.StateMachine} and {@link synod.paxos.Network}.
 *
 * <p>Each role has a sub-package. This package has what they share, and knows none of them. {@code
 * time} is the time of the log, by which keys expire. {@code lease} lets a leader serve reads
 * without a confirmation. {@code flow} keeps the queues between replicas short.
 *
 * <ol>
 *   <li>A role writes only through its {@link synod.paxos.Outbox}, which syncs before it sends.
 *   <li>Every handler is idempotent: messages are lost, duplicated, delayed and reordered.
 *   <li>Time is an argument, and no iteration order differs between two runs.
 * </ol>
 *
 * <p>Source: Lamport, Paxos Made Simple, 2001.
 *
 * <p><b>The rules.</b> Comments in all packages cite these rules by their numbers. Each names its
 * main tests. The {@code .txt} files are scripts in {@code
 * src/simulator/src/test/resources/scripts}. A mark such as I4 names an invariant of the simulator,
 * which the package {@code synod.tools.sim.checks} lists.
 *
 * <ul>
 *   <li>Rule 1. A ballot belongs to one incarnation of one proposer, and is on disk before its
 *       first prepare. Tests: {@code RoleActorTest.aProposerNeverUsesABallotTwice}, {@code
 *       OutboxTest}.
 *   <li>Rule 2. A role writes before it sends; one sync covers everything that has gathered. Tests:
 *       {@code OutboxTest}, {@code RoleActorTest.oneSyncCoversAllWaitingMessages}, {@code
 *       paxos/unsynced.txt}.
 *   <li>Rule 3. A promise never falls; an acceptor rejects lower ballots, and names its promise.
 *       Tests: {@code AcceptorTest}, {@code
 *       RoleActorTest.theAcceptorKeepsItsPromiseAndWhatItAccepted}, {@code paxos/rejected.txt}.
 *   <li>Rule 4. An exception of the store ends the process. Tests: {@code
 *       RoleActorTest.aStoreFailureStopsTheActorForGood}, {@code GuardianTest}.
 *   <li>Rule 5. No acceptor answers if its disk may have lost what it said. Tests: {@code
 *       AcceptorAdmissionTest}, {@code IncarnationHistoryTest}.
 *   <li>Rule 6. Phase 1 covers all slots, in pages; the leader then proposes the reported batches
 *       of the highest ballot, no-ops in the gaps, its own no-op once these are applied, and
 *       commands. Tests: {@code Phase1Test}, {@code ProposerTest}, {@code ProposerWaitsTest},
 *       {@code paxos/adoption.txt}.
 *   <li>Rule 7. A window limits the open slots; batches grow while it is full, or while commands
 *       gather; all bounds are in bytes. Tests: {@code WindowTest}, {@code DistantQuorumTest},
 *       {@code CommandQueueTest}, {@code paxos/window.txt}.
 *   <li>Rule 8. A message that is lost is sent again; handlers are idempotent. Tests: {@code
 *       EveryMessageTest}, {@code CrashAtEveryMessageTest}.
 *   <li>Rule 9. A slot is chosen by a set of acceptors at one ballot; the leader's learner counts
 *       them. Tests: {@code AcceptanceCountTest}, {@code LearnerTest}, {@code
 *       paxos/old-ballot.txt}.
 *   <li>Rule 10. Slots are applied in order, each once. Tests: {@code LearnerTest}, {@code
 *       KvStateMachineTest}.
 *   <li>Rule 11. The state is in memory, and only the log changes it; an accepted slot is not an
 *       applied one. A snapshot has the state at one slot, is written while the replica serves, and
 *       is used for restarts, catch-up and backups. Tests: {@code TablesTest}, {@code
 *       storage.log.LogTest}, {@code SnapshotsContractTest}, {@code DiskSnapshotsTest}.
 *   <li>Rule 12. A replica that is behind fetches slots, or a snapshot in pieces. Tests: {@code
 *       LogRetentionTest}, {@code LogForPeersTest}.
 *   <li>Rule 13. A time to live runs by elapsed time, whichever replica leads, and never ends
 *       early. A lock that is handed over keeps the expiry of its waiter. Tests: {@code
 *       LogTimeTest}, {@code StamperTest}, {@code WallClocksTest}, {@code FailoverTest}, {@code
 *       LockQueuesTest}, {@code SeedsTest}, {@code LockWaitersTest}.
 *   <li>Rule 14. Heartbeats use the leader's own disk; a leader without progress steps down. Tests:
 *       {@code ProposerTest}, {@code HungDiskTest}, {@code paxos/no-quorum.txt}.
 *   <li>Rule 15. A token collects what the replicas know, and names a winner. The ring nominates
 *       and phase 1 elects; a replica that returns deposes no leader. Tests: {@code ElectorTest},
 *       {@code TokensTest}, the scripts in {@code ring}, {@code
 *       FiveReplicasTest.aRestartedReplicaCatchesUpWithoutAnElection}.
 *   <li>Rule 16. At its start a replica takes itself for the leader; no client sees "not leader".
 *       Tests: {@code ElectorTest}, {@code GatewayTest.commandsWaitUntilALeaderIsKnown}.
 *   <li>Rule 17. A command with a session and number is applied once. Tests: {@code
 *       GatewaySessionsTest}, {@code ClientSessionsTest}.
 *   <li>Rule 18. Linearizable reads need no slot. Only a read that touches a key that is due to
 *       expire waits for a slot. Reads are piggybacked on the writes of a pipeline. Under a lease,
 *       reads need no confirmation. Tests: {@code LinearizableReadsTest}, {@code ProposerTest},
 *       {@code paxos/reads.txt}, {@code DueKeysTest}, {@code ReadsOfDueKeysTest}, {@code
 *       PipelineTest}, {@code InterimStateTest}, {@code RidingReadsTest}, {@code LeaderLeaseTest},
 *       {@code LeaseGrantsTest}, {@code LeasesTest}, {@code LeasesIT}.
 *   <li>Rule 19. A command is done, not done or unknown, and an unknown outcome can be resolved.
 *       Tests: {@code GatewayTest}, {@code GatewaySessionsTest}.
 *   <li>Rule 20. The code assumes no number of replicas. Replicas that disagree about members or
 *       quorums ignore each other. Tests: {@code QuorumsTest}, {@code ElectionSeedsTest}, {@code
 *       paxos/seven.txt}, {@code MembersTest}, {@code TcpNetworkTest}.
 *   <li>Rule 21. The thread that serves sockets never waits for a disk. Tests: {@code
 *       HungDiskTest}.
 *   <li>Rule 22. The effect of a slot depends only on the log and its level: not on the version,
 *       locale, time zone, charset, heap, processor or JDK. Tests: {@code RecordedLogsTest}, {@code
 *       LevelTest}, {@code Arm64IT}.
 *   <li>Rule 23. A version serves at its own level and at that of the last release. It replays the
 *       data of every earlier level, and raises the level before it serves. From the last release,
 *       the operator raises it; until then the old version may return. A release adds at most one
 *       level. Tests: {@code VersionsIT}, {@code OldLevelTest}, {@code ReleasedDataTest}, {@code
 *       RecordedLogsTest}.
 *   <li>Rule 24. An operator's mistake, such as a wrong port, an old file or an empty disk, leads
 *       to a refusal that names the cause, and never to a second history. Tests: {@code
 *       ClusterIdTest}, {@code StateComparisonTest}, {@code MemberMistakesIT}.
 *   <li>Rule 25. Every replica can send, apply and replay everything in the log. A limit that
 *       protects the replicas is enforced when the command is applied, from the state and the log
 *       alone. Tests: {@code AgreedLimitTest}, {@code CommandLimitsTest}, {@code
 *       GatewayLimitsTest}.
 *   <li>Rule 26. A command costs no more than the complexity that Redis documents for it. Tests:
 *       {@code ComplexityTest}.
 *   <li>Rule 27. No code of a client's connection runs, or can throw, while a slot is applied.
 *       Tests: {@code StoreEventsTest}.
 *   <li>Rule 28. Every state that an operator can reach has a documented way back, even without a
 *       quorum. Tests: {@code RecoverTest}, {@code RecoverIT}.
 *   <li>Rule 29. Nothing on one disk takes a chosen slot from a cluster that has its quorum. Tests:
 *       {@code StartingStateTest}, {@code SeedsTest}.
 *   <li>Rule 30. A green {@code status} means that all is well, and its advice is safe. Tests:
 *       {@code VerdictTest}, {@code SeedsTest}.
 *   <li>Rule 31. One plan divides the heap. When the memory for clients runs out, it is reclaimed
 *       from the client that holds the most. Tests: {@code HeapPlanTest}, {@code ClientMemoryTest}.
 *   <li>Rule 32. Only keys that the operator has marked as a cache are evicted, and each eviction
 *       follows from the log. A lock is never evicted. Tests: {@code EvictionTest}.
 *   <li>Rule 33. Housekeeping (garbage collection, snapshots, backups) causes no election. Replicas
 *       with equal states do not all do it at the same moment. Tests: {@code SnapshotScheduleTest},
 *       {@code SnapshotPaceTest}.
 *   <li>Rule 34. An element of a blocking pop is in its key, is held, or was reported as delivered.
 *       Tests: {@code TakesTest}, {@code WaitersTest}, {@code JobsSpecTest}, {@code QueuesIT}.
 *   <li>Rule 35. The memory that the log counts bounds the memory that the state takes, after any
 *       history. Tests: {@code OccupancyTest}.
 *   <li>Rule 36. A limit stops work that would never end, but not the clearing of a backlog. Work
 *       that Valkey finishes in five seconds also finishes here. Tests: {@code LongScriptsTest},
 *       {@code BacklogsIT}.
 *   <li>Rule 37. The simulator runs the replica that is shipped, from the bytes of a client to
 *       those of the disk, on one clock. Tests: {@code SeedsTest}, {@code BugsTest}.
 *   <li>Rule 38. A tool acts only after it has understood its whole command line. It ignores no
 *       word, and a request for help changes nothing. Tests: {@code CommandLineTest}, {@code
 *       SyntaxTest}, {@code WholeLineIT}.
 *   <li>Rule 39. In the Java client, the application's code cannot delay a reply, a renewal or the
 *       notice of a lost lock. A wait without a deadline outlasts every outage. Tests: {@code
 *       CallbacksTest}, {@code BacklogsTest}.
 *   <li>Rule 40. A script that does not end delays other clients only for a short, bounded time,
 *       and evicts nothing. A client that may only read cannot stop the writes. Tests: {@code
 *       TrialsTest}.
 *   <li>Rule 41. After a change of users is acknowledged, no replica acts on the old rights, except
 *       to repair a replica without a quorum. After a pause or a partition, a replica starts no
 *       write whose client has left. Tests: {@code RevokedRightsTest}, {@code LateWritesTest}.
 *   <li>Rule 42. Without a fault, and within the stated limits, each request that has arrived whole
 *       is executed once and in order. Anything that a safeguard drops is counted and logged.
 *       Tests: {@code ClosingSendersTest}, {@code FirstAttemptsTest}.
 *   <li>Rule 43. A replica does not degrade with uptime. No counter wraps, clean-up keeps pace with
 *       the fastest writer, and an expiry, such as that of a certificate, is announced in time.
 *       Tests: {@code CleanupPaceTest}, {@code LongOperationTest}, {@code CertificateExpiryTest}.
 *   <li>Rule 44. Each difference between operating systems is handled in one place. The commands of
 *       the README must work on Linux, macOS and Windows. Production is Linux. Tests: {@code
 *       WindowsIT}, {@code WithoutLinuxToolsTest}.
 *   <li>Rule 45. A full link or disk slows the cluster to its rate, and no further. No payload is
 *       sent again while it is in flight. A follower catches up whenever its link is faster than
 *       the writes. Tests: {@code SaturationTest}, {@code SeedsTest}.
 *   <li>Rule 46. Clients cannot starve the protocol, or each other. Beyond its capacity a replica
 *       keeps answering in time, and it recovers as soon as the load falls. Tests: {@code
 *       ClientSchedulerTest}, {@code BackpressureTest}, {@code SeedsTest}.
 *   <li>Rule 47. A leader that is clearly slower than another voter would be hands over. {@code
 *       status} names what limits the cluster. Tests: {@code SlowLeaderTest}, {@code GaugesTest},
 *       {@code SeedsTest}.
 *   <li>Rule 48. A replica and the Java client use only threads that they own, and a replica's
 *       files are private. Where the client cannot know whether a program has received a lock, the
 *       program keeps it. Tests: {@code PrivateFilesTest}, {@code UncollectedLocksTest}.
 *   <li>Rule 49. With default settings there is no wrong result, loss or leak that a cure could
 *       prevent. A caveat in the manual states a law of distributed systems, or a contract of
 *       Redis. Tests: {@code TokensAtHandTest}, {@code LocksInDowntimeTest}, {@code
 *       WholeAnswersTest}.
 *   <li>Rule 50. A reply is sent only when the work that it causes is done or bounded, so no client
 *       outruns the replica. Tests: {@code PublishersTest}.
 *   <li>Rule 51. Whatever a user stores or is answered belongs to that user's rights, in sessions
 *       too. A store with a password is closed to other local users. Tests: {@code StrangersTest},
 *       {@code StoreWithPasswordTest}.
 *   <li>Rule 52. Versions and tokens are exact in a double, so that Lua and JavaScript can compare
 *       them. Tests: {@code CountedVersionsTest}.
 * </ul>
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Messages and records that wait for a flush ({@code Outbox}). Bound: what the mailbox held
 *       when the flush began.
 *   <li>Earlier incarnations of a directory in a message ({@code IncarnationHistory}). Bound:
 *       1,000. At the bound: the oldest is dropped. A replica that last met a dropped incarnation
 *       takes it for an ancestor, because its number is below all that are kept.
 * </ul>
 */
@NullMarked
package synod.paxos;

import org.jspecify.annotations.NullMarked;
