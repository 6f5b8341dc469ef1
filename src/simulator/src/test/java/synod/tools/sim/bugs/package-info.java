/**
 * Plants bugs in the sources, and expects the simulator to catch them. The bugs are the files in
 * {@code src/simulator/src/test/resources/bugs}.
 *
 * <p>No seed catches the following bugs, so they have no file. A unit test catches each.
 *
 * <ul>
 *   <li>An accepted of an earlier life of the proposer counts for the present one: {@code
 *       AcceptanceCountTest.aHigherBallotBeginsAnew}.
 *   <li>A read uses a slot that was open before it came: {@code
 *       ProposerTest.aReadThatComesWhileASlotIsOpenRidesOnTheNext}, and {@code rodeOnAnOpenSlot} in
 *       the specification.
 *   <li>An answer to an earlier confirmation of reads counts for the open one: {@code
 *       LinearizableReadsTest.anEarlierAndALaterConfirmationCountForNothing}.
 *   <li>A command takes effect although its number was found not done: {@code
 *       GatewaySessionsTest.aNumberThatIsGivenUpDelaysNoOthersAndHasNoEffectLater}.
 *   <li>A damaged disk votes without the bound on the promises that it has lost: {@code
 *       AcceptorAdmissionTest.aRepairedAcceptorRejectsBallotsBelowItsBound}.
 *   <li>Records that a role writes during a sync on another thread count as synced: {@code
 *       OutboxTest.aWriteDuringASyncOnAnotherThreadWaitsForTheNextSync}.
 *   <li>A repeated promise counts as progress, so a candidate that cannot catch up never gives up:
 *       {@code ProposerWaitsTest.givesUpIfItCannotCatchUpHoweverOftenAcceptorsPromiseAgain}.
 *   <li>A learner applies what the old members have chosen after the change that ends their epoch:
 *       {@code EndOfAnEpochTest.aLearnerAppliesNothingBehindTheChangeThatOldMembersHaveChosen}.
 *   <li>A new leader adopts what an earlier epoch has accepted: {@code
 *       EndOfAnEpochTest.aLeaderAdoptsNothingThatAnEarlierEpochHasAccepted}.
 *   <li>A proposer makes a ballot in an epoch that its log has left: {@code
 *       EndOfAnEpochTest.aProposerMakesNoBallotInAnEpochThatItsLogHasLeft}.
 *   <li>A proposer begins to lead in an epoch that its log has left: {@code
 *       EndOfAnEpochTest.aProposerDoesNotLeadIfItsLogLeavesTheEpochDuringPhase1}.
 *   <li>An acceptor of the earlier epoch objects to the disks that the next one lists: {@code
 *       EndOfAnEpochTest.anAcceptorJudgesNoDiskOnceItsReplicaIsInTheNextEpoch}.
 *   <li>The wall clock of a non-voting member counts towards a majority: {@code
 *       WallClocksTest.theClockOfANonVotingMemberDoesNotCount}.
 *   <li>A replica refuses the repeat of a numbered command without asking the log: {@code
 *       ClientSessionsTest.theLogDecidesWhetherARefusalOrTheCommandCameFirst}.
 *   <li>A blocking pop takes an element after its deadline: {@code
 *       TakesTest.aPopThatReachesTheLogAfterItsDeadlineTakesNothing}.
 *   <li>A job stays promised to a worker whose user has lost the right: {@code
 *       WaitersTest.aWorkerWithoutTheRightLeavesTheJobToTheNext}.
 *   <li>A leader serves reads after it has proposed a change of the members: {@code
 *       EndOfAnEpochTest.aLeaderServesNoReadAndProposesNothingOnceItHasProposedAChange}.
 * </ul>
 */
@NullMarked
package synod.tools.sim.bugs;

import org.jspecify.annotations.NullMarked;
