------------------------------ MODULE Members ------------------------------
(***************************************************************************)
(* How the members and quorums of a cluster change while it serves.  The   *)
(* chapter "Members" of docs/internals/protocol.md has the rules.          *)
(*                                                                         *)
(* The log is a sequence of epochs.  Within an epoch the members and the   *)
(* quorums are fixed, and the log is an ordinary Multi-Paxos.  A change is *)
(* a value of the log.  When it is applied, its epoch ends: the next slot  *)
(* is the first of the next epoch.  What the old epoch has accepted or     *)
(* even chosen after the change is void.                                  *)
(*                                                                         *)
(* A voter is a disk, not a machine: a machine whose disk was lost or      *)
(* wiped is another voter, and a change puts it in the place of the old    *)
(* one.                                                                    *)
(*                                                                         *)
(* Messages are never taken away, so each may be lost, duplicated and      *)
(* late.  A role that crashed is one that does nothing for a while: Synod  *)
(* has the journals, their syncs and the crashes.  Leaders are freer here  *)
(* than the code lets them: they may go on after a change, and may begin  *)
(* with one.                                                               *)
(*                                                                         *)
(* A ballot is a number, whose tens are the epoch.  A value above 0 is a   *)
(* no-op or a command of the ballot with that number.  One below 0 is a    *)
(* change: its tens are the epoch that it was made for, and its last digit *)
(* says which of Confs comes next.                                         *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, TLC

CONSTANTS
  d1, d2, d3, d4,  \* disks
  Confs,           \* <<[voters, q1, q2], ...>>; the cluster begins with the first
  Ballots,         \* such as {1, 2, 11}: two in the first epoch, one in the second
  Slots,
  MostLost,        \* so many disks may be lost, at most
  Bug              \* the one deviation from the rules; "none"

VARIABLES
  log,       \* by disk: the values that its replica has applied; kept here when the disk is lost
  promised,  \* by disk: the highest ballot that it has answered
  promises,  \* by ballot: the disks that have promised it, until it has its leader
  leader,    \* by ballot: the disk whose replica proposes at it, or None
  accepts,   \* {[bal, slot, val, by]}: what was proposed, and the disks that have accepted it
  lost       \* the disks that no longer exist

vars == <<log, promised, promises, leader, accepts, lost>>

Disk == UNION {Confs[i].voters : i \in DOMAIN Confs}
None == "none"
Up == Disk \ lost

----------------------------------------------------------------------------
(* Epochs *)

IsChange(v) == v < 0
Change(epoch, i) == 0 - (10 * epoch + i)
MadeFor(v) == (0 - v) \div 10
Target(v) == Confs[(0 - v) % 10]

EpochOf(b) == b \div 10
Changes(l) == SelectSeq(l, IsChange)
Epoch(l) == Len(Changes(l))
ConfIn(l, epoch) == IF epoch = 0 THEN Confs[1] ELSE Target(Changes(l)[epoch])
Conf(l) == ConfIn(l, Epoch(l))

Below(b, c) == IF Bug = "plainBallots" THEN b % 10 < c % 10 ELSE b < c

\* Directories tell disks apart that were in the same machine. Here d4 is the new one of d3.
Seat(x) == IF Bug = "directoryIgnored" /\ x = d4 THEN d3 ELSE x
Seats(set) == {Seat(x) : x \in set}
Enough(set, conf, quorum) == Cardinality(Seats(set) \cap Seats(conf.voters)) >= quorum

\* Whether both quorums exist among the disks.
Alive(conf, disks) == Enough(disks, conf, conf.q1) /\ Enough(disks, conf, conf.q2)

Longest(disks) == log[CHOOSE x \in disks : \A y \in disks : Len(log[x]) >= Len(log[y])]

----------------------------------------------------------------------------
(* Acceptors *)

\* Its replica has applied all that was before the epoch, and it is a voter there. It may go on in
\* an epoch that its replica has left: the roles of a replica enter the next one by one.
Obeys(x, b) ==
  /\ ~Below(b, promised[x])
  /\ x \in Up
  /\ LET l == IF Bug = "notCaughtUp" THEN Longest(Disk) ELSE log[x]
     IN  EpochOf(b) <= Epoch(l) /\ Seat(x) \in Seats(ConfIn(l, EpochOf(b)).voters)

Promise(x, b) ==
  /\ leader[b] = None   \* otherwise nobody waits for it any more
  /\ x \notin promises[b]
  /\ Obeys(x, b)
  /\ promised' = [promised EXCEPT ![x] = b]
  /\ promises' = [promises EXCEPT ![b] = @ \cup {x}]
  /\ UNCHANGED <<log, leader, accepts, lost>>

Accept(x, a) ==
  /\ x \notin a.by
  /\ Obeys(x, a.bal)
  /\ promised' = [promised EXCEPT ![x] = a.bal]
  /\ accepts' = (accepts \ {a}) \cup {[a EXCEPT !.by = @ \cup {x}]}
  /\ UNCHANGED <<log, promises, leader, lost>>

----------------------------------------------------------------------------
(* Leaders *)

\* What a disk had accepted below b when it promised b is what it has accepted below b at any later
\* time. What an older epoch has accepted is void.
Reports(set, b, s) ==
  {a \in accepts :
     /\ a.slot = s /\ Below(a.bal, b)
     /\ EpochOf(a.bal) = EpochOf(b) \/ Bug \in {"voidAdopted", "plainBallots"}
     /\ a.by \cap set # {}}

Adopted(reports) == (CHOOSE a \in reports : \A o \in reports : ~Below(a.bal, o.bal)).val

\* What a leader may propose where nothing was reported. The last epoch of the model stays as it is.
Free(b, l) ==
  {b} \cup
  {Change(EpochOf(b), i) : i \in {j \in 2..Len(Confs) :
     /\ \E c \in Ballots : EpochOf(c) > EpochOf(b)
     /\ Confs[j] # ConfIn(l, EpochOf(b))
     /\ Alive(Confs[j], Up) \/ Bug = "deadMembers"}}

Proposal(b, s, v) == [bal |-> b, slot |-> s, val |-> v, by |-> {}]

\* A voter of the epoch has made this ballot, and has the promises of a phase-1 quorum. It proposes
\* again all that they report, and a value of its own after it.
Begin(x, b, set) ==
  LET conf == IF Bug = "oldQuorum" THEN Confs[1] ELSE Conf(log[x])
      first == Len(log[x]) + 1
      reported == {s \in first..Slots : Reports(set, b, s) # {}}
      last == CHOOSE n \in {first - 1} \cup reported : \A s \in reported : s <= n
      again == {Proposal(b, s, IF s \in reported THEN Adopted(Reports(set, b, s)) ELSE b)
                  : s \in first..last}
  IN
  /\ x \in Up /\ first <= Slots
  /\ EpochOf(b) = Epoch(log[x]) /\ Seat(x) \in Seats(Conf(log[x]).voters)
  /\ Cardinality(set) = conf.q1 /\ Enough(set, conf, conf.q1)
  /\ leader' = [leader EXCEPT ![b] = x]
  /\ promises' = [promises EXCEPT ![b] = {}]
  /\ \E v \in Free(b, log[x]) :
       accepts' = accepts \cup again \cup {Proposal(b, s, v) : s \in {last + 1} \cap 1..Slots}
  /\ UNCHANGED <<log, promised, lost>>

\* It need not know yet that its epoch is over.
GoOn(b) ==
  LET mine == {a.slot : a \in {o \in accepts : o.bal = b}}
      last == CHOOSE n \in mine : \A s \in mine : s <= n
  IN
  /\ leader[b] \in Up /\ last < Slots
  /\ \E v \in Free(b, log[leader[b]]) : accepts' = accepts \cup {Proposal(b, last + 1, v)}
  /\ UNCHANGED <<log, promised, promises, leader, lost>>

----------------------------------------------------------------------------
(* Learners *)

\* By the leader, which has counted.
Told(x) ==
  LET l == log[x] IN
  {a.val : a \in {o \in accepts :
     /\ o.slot = Len(l) + 1
     /\ leader[o.bal] \in Up
     /\ EpochOf(o.bal) = Epoch(l) \/ (Bug = "voidLearned" /\ EpochOf(o.bal) < Epoch(l))
     /\ LET conf == ConfIn(l, EpochOf(o.bal)) IN Enough(o.by, conf, conf.q2)}}

\* By another replica that has applied the slot.
Fetched(x) ==
  LET next == Len(log[x]) + 1 IN {log[y][next] : y \in {z \in Up : Len(log[z]) >= next}}

Apply(x) ==
  /\ x \in Up /\ Len(log[x]) < Slots
  /\ \E v \in Told(x) \cup Fetched(x) : log' = [log EXCEPT ![x] = Append(@, v)]
  /\ UNCHANGED <<promised, promises, leader, accepts, lost>>

----------------------------------------------------------------------------
(* Disks that are lost, wiped, or taken away after the change *)

\* The newest epoch that the operator knows to be in force: something was chosen in it.
Sure ==
  LET l == Longest(Disk)
  IN  IF Bug = "doneTooEarly" \/ l = <<>> THEN Epoch(l) ELSE Epoch(SubSeq(l, 1, Len(l) - 1))

\* The configurations whose quorums must live: that one, and what it may be followed by.
Needed ==
  {ConfIn(Longest(Disk), Sure)} \cup
  {Target(a.val) : a \in {o \in accepts : IsChange(o.val) /\ EpochOf(o.bal) >= Sure}}

Lose(x) ==
  /\ Cardinality(lost) < MostLost /\ x \in Up
  /\ \A conf \in Needed : Alive(conf, Up \ {x})
  /\ lost' = lost \cup {x}
  /\ promised' = [promised EXCEPT ![x] = 0]   \* nobody looks at it any more
  /\ UNCHANGED <<log, promises, leader, accepts>>

----------------------------------------------------------------------------

Init ==
  /\ log = [x \in Disk |-> <<>>]
  /\ promised = [x \in Disk |-> 0]
  /\ promises = [b \in Ballots |-> {}]
  /\ leader = [b \in Ballots |-> None]
  /\ accepts = {}
  /\ lost = {}

Step ==
  \/ \E b \in Ballots :
       IF leader[b] # None THEN GoOn(b)
       ELSE \/ \E x \in Disk : Promise(x, b)
            \/ \E set \in SUBSET promises[b] : \E x \in Disk : Begin(x, b, set)
  \/ \E a \in accepts : \E x \in Disk : Accept(x, a)
  \/ \E x \in Disk : Apply(x) \/ Lose(x)

Spec == Init /\ [][Step]_vars

----------------------------------------------------------------------------
(* What holds *)

\* One value for each slot, whatever was lost since.
Agreement ==
  LET l == Longest(Disk) IN \A x \in Disk : log[x] = SubSeq(l, 1, Len(log[x]))

\* A change takes effect only in the epoch that it was made for, and only if a quorum of that epoch
\* has chosen it.
ChangesAreChosen ==
  LET l == Longest(Disk) IN
  \A s \in DOMAIN l : IsChange(l[s]) =>
    LET epoch == Epoch(SubSeq(l, 1, s - 1))
        conf == ConfIn(l, epoch)
    IN  /\ MadeFor(l[s]) = epoch
        /\ \E a \in accepts :
             /\ a.slot = s /\ a.val = l[s] /\ EpochOf(a.bal) = epoch
             /\ Enough(a.by, conf, conf.q2)

\* The replica that has applied the most is in an epoch whose quorums live. So all others can fetch
\* that, and one of them can make a ballot above all, and get a new value chosen.
CanGoOn == LET l == Longest(Up) IN Alive(Conf(l), Up)

\* A leader confirms reads when no slot is open, and never once it has proposed a change.
\* If a phase-2 quorum would confirm it now, it knows of all that was applied anywhere.
Serves(b) ==
  LET mine == {a \in accepts : a.bal = b}
      conf == ConfIn(log[leader[b]], EpochOf(b))
  IN
  /\ leader[b] \in Up
  /\ \A a \in mine : Enough(a.by, conf, conf.q2) /\ (IsChange(a.val) => Bug = "readsGoOn")
  /\ Enough({x \in Up : ~Below(b, promised[x])}, conf, conf.q2)

Linearizable ==
  \A b \in Ballots : leader[b] # None =>
    (Serves(b) => \E a \in accepts : a.bal = b /\ a.slot >= Len(Longest(Disk)))

\* A constraint for larger models: all slots but the last are for changes.
ChangesFirst == \A a \in accepts : a.slot < Slots => IsChange(a.val)

\* To be violated: the old members are gone, and a new value was chosen.
Stuck == ~(lost = Confs[1].voters /\ \E x \in Up : log[x] # <<>> /\ log[x][Len(log[x])] > 10)

----------------------------------------------------------------------------
(* Changes *)

C(voters, q1, q2) == [voters |-> voters, q1 |-> q1, q2 |-> q2]

\* One for one, with a phase-2 quorum of one disk, or a phase-1 quorum of one.
Swap21 == <<C({d1, d2}, 2, 1), C({d2, d3}, 2, 1)>>
Swap12 == <<C({d1, d2}, 1, 2), C({d2, d3}, 1, 2)>>
\* One of three for another: d3 may be lost before.
Replace == <<C({d1, d2, d3}, 2, 2), C({d1, d2, d4}, 2, 2)>>
Grow == <<C({d1, d2}, 1, 2), C({d1, d2, d3}, 2, 2)>>
\* A lone disk gets another one, or two.
Second == <<C({d1}, 1, 1), C({d1, d2}, 2, 1)>>
Third == <<C({d1}, 1, 1), C({d1, d2, d3}, 2, 2)>>
Shrink == <<C({d1, d2, d3}, 2, 2), C({d1, d2}, 1, 2)>>
\* All at once.
All == <<C({d1, d2}, 2, 1), C({d3, d4}, 2, 1)>>
\* The quorums alone.
Quorums == <<C({d1, d2, d3}, 2, 2), C({d1, d2, d3}, 3, 1)>>
\* Two changes, one after the other, or against each other.
Two == <<C({d1, d2}, 1, 2), C({d2, d3}, 1, 2), C({d1, d3}, 2, 1)>>
\* A machine that has lost d3 comes back with d4.
Wiped == <<C({d1, d3}, 2, 1), C({d1, d4}, 2, 1)>>

\* For random walks: changes that may follow or meet each other.
Walk == <<C({d1, d2, d3}, 2, 2), C({d1, d2, d4}, 2, 2), C({d2, d4}, 1, 2),
          C({d1, d2, d3, d4}, 3, 2), C({d1, d3, d4}, 2, 2)>>

\* In Replace, these two are alike.
Symmetry == Permutations({d1, d2})
=============================================================================
