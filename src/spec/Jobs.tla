-------------------------------- MODULE Jobs --------------------------------
(***************************************************************************)
(* Blocking pops: the classes Takes in synod.store.keys, and Deliveries in *)
(* synod.waiting.                                                          *)
(*                                                                         *)
(* Of Paxos and of the sessions this needs only what Sessions.tla shows:   *)
(* the log applies the commands of a gateway's session in order, each at   *)
(* most once, and none after a command of a later session.  So there is    *)
(* one state, and one replica with workers.  Each of its processes has a   *)
(* session.  Other replicas would only add further holders.                *)
(*                                                                         *)
(* There are no clocks.  A session may lapse at any moment.  The only      *)
(* assumption about time is that a replica then knows which of its takes   *)
(* are too old to be delivered.  No job is lost if that assumption fails.  *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, TLC

CONSTANTS
  Job, Worker,
  Takes,      \* so many pops are sent
  Faults,     \* so many crashes, timeouts and lapses happen
  Bug

None == "none"
Sessions == 1..Faults + 1

VARIABLES
  inKey,      \* the state: how often each job is in the list,
  held,       \*   the records [session, number, job],
  reported,   \*   how often each job was reported as delivered,
  newest,     \*   and the latest session that the log has seen
  sent,       \* by session, the commands on their way to the log
  session,    \* the process: its session,
  pop,        \*   by worker: [phase, number, job],
  report,     \*   and the numbers that it has yet to report
  got,        \* how often each job was written to a worker
  takes, faults

state == <<inKey, held, reported, newest>>
counts == <<takes, faults>>

Idle == [phase |-> "idle", number |-> 0, job |-> None]
Empty == [kind |-> "report", delivered |-> {}, undelivered |-> {}]
Plus(bag, records) == [j \in Job |-> bag[j] + Cardinality({h \in records : h.job = j})]

Init ==
  /\ inKey = [j \in Job |-> 1] /\ held = {} /\ reported = [j \in Job |-> 0] /\ newest = 1
  /\ sent = [s \in Sessions |-> <<>>]
  /\ session = 1 /\ pop = [w \in Worker |-> Idle] /\ report = Empty
  /\ got = [j \in Job |-> 0] /\ takes = 0 /\ faults = 0

----------------------------------------------------------------------------
(* The replica *)

Send(commands) == sent' = [sent EXCEPT ![session] = @ \o commands]

\* The report goes first.  So the log has a worker's last delivery before it gives the next job.
Take(w) ==
  /\ pop[w] = Idle /\ takes < Takes
  /\ LET take == <<[kind |-> "take", number |-> takes + 1]>>
     IN IF report = Empty \/ Bug = "reportFollowsTheNextTake"
        THEN Send(take) /\ UNCHANGED report
        ELSE Send(<<report>> \o take) /\ report' = Empty
  /\ pop' = [pop EXCEPT ![w] = [phase |-> "sent", number |-> takes + 1, job |-> None]]
  /\ takes' = takes + 1
  /\ UNCHANGED <<state, session, got, faults>>

Report ==
  /\ report # Empty /\ Send(<<report>>) /\ report' = Empty
  /\ UNCHANGED <<state, session, pop, got, counts>>

\* The socket takes the last byte of the reply.
Write(w) ==
  /\ pop[w].phase = "answered"
  /\ got' = [got EXCEPT ![pop[w].job] = @ + 1]
  /\ report' = [report EXCEPT !.delivered = @ \cup {pop[w].number}]
  /\ pop' = [pop EXCEPT ![w] = Idle]
  /\ UNCHANGED <<state, sent, session, counts>>

\* The connection closes first, or the take is too old.
Withhold(w) ==
  /\ pop[w].phase \in {"answered", "late"}
  /\ report' = IF Bug = "reportPrecedesTheWrite"
               THEN [report EXCEPT !.delivered = @ \cup {pop[w].number}]
               ELSE [report EXCEPT !.undelivered = @ \cup {pop[w].number}]
  /\ pop' = [pop EXCEPT ![w] = Idle]
  /\ UNCHANGED <<state, sent, session, got, counts>>

----------------------------------------------------------------------------
(* The log *)

ApplyTake(s, number) ==
  LET mine == {w \in Worker : s = session /\ pop[w].number = number}
      Answer(as) == pop' = [w \in Worker |-> IF w \in mine THEN as ELSE pop[w]]
  IN /\ UNCHANGED reported
     /\ \/ \E j \in Job :
             /\ inKey[j] > 0 /\ inKey' = [inKey EXCEPT ![j] = @ - 1]
             /\ held' = held \cup {[session |-> s, number |-> number, job |-> j]}
             /\ Answer([phase |-> "answered", number |-> number, job |-> j])
        \/ (\A j \in Job : inKey[j] = 0) /\ Answer(Idle) /\ UNCHANGED <<inKey, held>>

ApplyReport(s, r) ==
  LET done == {h \in held : h.session = s /\ h.number \in r.delivered}
      back == {h \in held : h.session = s /\ h.number \in r.undelivered}
  IN /\ reported' = Plus(reported, done)
     /\ inKey' = Plus(inKey, back)
     /\ held' = (held \ done) \ (IF Bug = "returnKeepsTheRecord" THEN {} ELSE back)
     /\ UNCHANGED pop

Apply(s) ==
  /\ sent[s] # <<>> /\ s >= newest
  /\ newest' = s
  /\ sent' = [t \in Sessions |-> IF t < s THEN <<>> ELSE IF t = s THEN Tail(sent[t]) ELSE sent[t]]
  /\ IF Head(sent[s]).kind = "take" THEN ApplyTake(s, Head(sent[s]).number)
                                    ELSE ApplyReport(s, Head(sent[s]))
  /\ UNCHANGED <<session, report, got, counts>>

ReturnOrphans(s) ==
  LET orphans == {h \in held : h.session = s}
  IN /\ orphans # {}
     /\ inKey' = IF Bug = "orphansAreDropped" THEN inKey ELSE Plus(inKey, orphans)
     /\ held' = held \ orphans
     /\ UNCHANGED <<reported, newest, sent, session, report, got, takes>>

\* The process of the session has ended: a later session follows it, or it lapses.
OrphansOfTheDead(s) == s < session /\ ReturnOrphans(s) /\ UNCHANGED <<pop, faults>>

----------------------------------------------------------------------------
(* Faults *)

Fault == faults < Faults /\ faults' = faults + 1

\* The replica lives, and the log has not heard from it for too long.
Lapse ==
  /\ Fault /\ ReturnOrphans(session)
  /\ pop' = [w \in Worker |->
       IF pop[w].phase = "answered" THEN [pop[w] EXCEPT !.phase = "late"] ELSE pop[w]]

\* Commands of the old process can still arrive.
Crash ==
  /\ Fault
  /\ session' = session + 1 /\ pop' = [w \in Worker |-> Idle] /\ report' = Empty
  /\ UNCHANGED <<state, sent, got, takes>>

\* The outcome of all that is on its way is unknown.  The log applies some of it, and rules out
\* the rest.  The replica reports the takes as undelivered, and repeats its reports.
Timeout ==
  /\ Fault /\ sent[session] # <<>>
  /\ \E kept \in 0..Len(sent[session]) : sent' = [sent EXCEPT ![session] = SubSeq(@, 1, kept)]
  /\ LET all == {sent[session][i] : i \in DOMAIN sent[session]}
         again == IF Bug = "reportIsNotRepeated" THEN {} ELSE {c \in all : c.kind = "report"}
         unknown == IF Bug = "unknownTakeIsForgotten" THEN {}
                    ELSE {pop[w].number : w \in {v \in Worker : pop[v].phase = "sent"}}
     IN report' = [report EXCEPT
          !.delivered = @ \cup UNION {c.delivered : c \in again},
          !.undelivered = @ \cup unknown \cup UNION {c.undelivered : c \in again}]
  /\ pop' = [w \in Worker |-> IF pop[w].phase = "sent" THEN Idle ELSE pop[w]]
  /\ UNCHANGED <<state, session, got, takes>>

Next ==
  \/ Report \/ Lapse \/ Crash \/ Timeout
  \/ \E w \in Worker : Take(w) \/ Write(w) \/ Withhold(w)
  \/ \E s \in Sessions : Apply(s) \/ OrphansOfTheDead(s)

----------------------------------------------------------------------------

\* A job is in its key, is held, or was reported as delivered, and only one of these.
OnePlace == \A j \in Job : Plus(inKey, held)[j] + reported[j] = 1

\* With OnePlace: no job is lost.
ReportedIsWritten == \A j \in Job : reported[j] <= got[j]

\* Only a fault makes a job come again, and each fault at most one for each worker.
FewRepeats ==
  Cardinality({c \in Job \X (2..Takes) : got[c[1]] >= c[2]}) <= faults * Cardinality(Worker)

\* A replica that lives and has nothing left to do holds nothing.
NothingStaysHeld ==
  sent[session] = <<>> /\ report = Empty /\ (\A w \in Worker : pop[w] = Idle)
    => \A h \in held : h.session # session

\* TLC must find a history against this one: a job can come twice.
NeverTwice == \A j \in Job : got[j] <= 1

Symmetry == Permutations(Job) \cup Permutations(Worker)
=============================================================================
