-------------------------------- MODULE Time --------------------------------
(***************************************************************************)
(* The time of the log: the classes LogTime, Stamper and LogClock below    *)
(* synod.paxos.                                                            *)
(*                                                                         *)
(* Of Paxos this needs only that an applied slot never changes.  So there  *)
(* are no acceptors and no messages.  An adversary fills each slot with a  *)
(* gap, or with any batch that any leader could have stamped for it at any *)
(* moment so far.  That covers former leaders that go on stamping, and     *)
(* batches that are adopted long after.                                    *)
(*                                                                         *)
(* Monotonic clocks run at the true rate, so only differences of `now' are *)
(* read.  Each reading of the agreed time of day is off by Error in either *)
(* direction, or unknown.  A process that restarts applies its last slot   *)
(* again, later; a snapshot and a fetched slot are the same step.          *)
(***************************************************************************)
EXTENDS Integers, TLC

CONSTANTS
  Leader,     \* each stands for one ballot
  Slots,
  Step, End,  \* real time advances by Step, up to End
  Error,      \* the assumption about the agreed time of day
  Bug

None == "none"
Unknown == -100
Never == 100
Margin == 2 * Error

VARIABLES
  now,
  slot,       \* the last slot that is applied anywhere
  state,      \* after it: [time, day, keeper]
  leader,     \* by ballot, see Init
  leastAhead  \* the least (time of a slot with commands) - (real time of its stamp)

vars == <<now, slot, state, leader, leastAhead>>

Max(a, b) == IF a > b THEN a ELSE b
Min(a, b) == IF a < b THEN a ELSE b
Days(real) == {real - Error, real + Error, Unknown}
Moments(from) == {real \in from..now : real % Step = 0}

Init ==
  /\ now = 0
  /\ slot = 0
  /\ state = [time |-> 0, day |-> Unknown, keeper |-> None]
  /\ leader = [l \in Leader |-> [phase |-> "unused"]]
  /\ leastAhead = Never

Tick == now < End /\ now' = now + Step /\ UNCHANGED <<slot, state, leader, leastAhead>>

----------------------------------------------------------------------------
(* Leaders *)

\* The replica has applied the last slot, and remembers when.  It may learn of no later one.
Applied(l) ==
  /\ leader[l].phase = "unused"
  /\ leader' = [leader EXCEPT ![l] =
       [phase |-> "applied", slot |-> slot, time |-> state.time, day |-> state.day, at |-> now]]
  /\ UNCHANGED <<now, slot, state, leastAhead>>

\* The opening adds the time since then, or the downtime that the wall clocks prove.
Open(l) ==
  /\ leader[l].phase = "applied"
  /\ \E day \in Days(now) :
     \E own \in IF Bug = "openingDoesNotWait" THEN leader[l].slot + 1..Slots
                                              ELSE {leader[l].slot + 1} :
       LET known == leader[l]
           down == IF Unknown \in {day, known.day} THEN 0
                   ELSE day - known.day - IF Bug = "noMargin" THEN 0 ELSE Margin
       IN leader' = [leader EXCEPT ![l] =
            [phase |-> "open", own |-> own, day |-> day, at |-> now,
             offset |-> known.time + Max(now - known.at, down) - now]]
  /\ UNCHANGED <<now, slot, state, leastAhead>>

----------------------------------------------------------------------------
(* Applying *)

Counts(batch) ==
  \/ batch.opens
  \/ batch.stamper # None /\ batch.stamper = state.keeper
  \/ Bug = "everyStampCounts"

After(batch) ==
  IF Counts(batch)
  THEN [time |-> Max(state.time, batch.time), day |-> batch.day, keeper |-> batch.stamper]
  ELSE [time |-> state.time,
        day |-> IF ~batch.commands \/ Bug = "strayLeavesTheDay" THEN state.day
                ELSE IF Unknown \in {state.day, batch.day} THEN Unknown
                ELSE Max(state.day, batch.day),
        keeper |-> IF Bug = "strayLeavesTheRunOpen" THEN state.keeper ELSE None]

\* The requests of a batch were sent before its stamp, at the real time `stamped'.
Apply(batch, stamped) ==
  /\ slot < Slots
  /\ slot' = slot + 1
  /\ state' = After(batch)
  /\ leastAhead' = IF batch.commands THEN Min(leastAhead, state'.time - stamped) ELSE leastAhead
  /\ UNCHANGED now

Gap ==
  /\ Apply([time |-> 0, day |-> Unknown, stamper |-> None, opens |-> FALSE, commands |-> FALSE], 0)
  /\ UNCHANGED leader

Opening(l) ==
  /\ leader[l].phase = "open" /\ leader[l].own = slot + 1
  /\ Apply([time |-> leader[l].offset + leader[l].at, day |-> leader[l].day, stamper |-> l,
            opens |-> TRUE, commands |-> FALSE], leader[l].at)
  /\ UNCHANGED leader

\* A leader stamps its slots in order.  Its opening and its earlier slots need not be chosen.
Continuation(l) ==
  /\ leader[l].phase = "open" /\ leader[l].own <= slot
  /\ \E real \in Moments(leader[l].at) : \E day \in Days(real), commands \in BOOLEAN :
       /\ Apply([time |-> leader[l].offset + real, day |-> day, stamper |-> l,
                 opens |-> FALSE, commands |-> commands], real)
       /\ leader' = [leader EXCEPT ![l].at = real, ![l].own = 0, ![l].day = Unknown]

Next == Tick \/ Gap \/ \E l \in Leader : Applied(l) \/ Open(l) \/ Opening(l) \/ Continuation(l)

----------------------------------------------------------------------------

\* Since a slot with commands was stamped, the time of the log has advanced by no more than real
\* time.  So no key ends before its time to live has passed since its request was sent.
NeverEarly == state.time - now <= leastAhead

\* TLC must find a history against this one: the time can keep up across leaders.
AlwaysLate == ~(now = End /\ state.time = End /\ \A l \in Leader : leader[l].phase = "open")

Symmetry == Permutations(Leader)
=============================================================================
