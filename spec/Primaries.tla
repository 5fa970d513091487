------------------------------ MODULE Primaries ------------------------------
(***************************************************************************)
(* Which members may take updates, the primary set, is what the lease      *)
(* says. Each member has a cluster file that says whom people wish to be   *)
(* in it, and gets the next one when it likes. This module is about        *)
(* members that come and go, and about a lease that is deleted, or         *)
(* replaced by an older state of it. How an update is committed is said in *)
(* Zonekeeper.tla. Here that is one step: all that the leader waits for    *)
(* follow it, and hold the update.                                         *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets, Sequences

CONSTANTS
  Members,     \* 1..n. The order of the names decides between equals
  Files,       \* the primary sets that people wish for, one after the other
  InSyncAtFirst,
  Updates,
  Terms,       \* how often somebody takes over, or makes the lease anew
  Changes,     \* how often a leader changes who is in sync
  SetChanges,  \* how often a leader changes the primary set
  Crashes, LostDisks, Deletions, Restorations, \* how many of each fault
  LateCreates, \* whether a lease that is made anew may arrive late, and others not know of it
  Mistake      \* a rule that is turned off, or "none"

None == [none |-> TRUE]

(* A lease: who leads, epoch, revision within it, primary set, and the set of <<member, incarnation>> in sync. *)
Lease(holder, epoch, revision, set, inSync) ==
  [holder |-> holder, epoch |-> epoch, revision |-> revision, set |-> set, inSync |-> inSync]

IsOlder(a, b) ==
  a # None /\ b # None
  /\ (a.epoch < b.epoch \/ (a.epoch = b.epoch /\ a.revision < b.revision))

VARIABLES
  lease,       \* what the store holds
  past,        \* what it held before
  wire,        \* leases made anew that have not arrived yet
  file,        \* of each member: which of the files it has
  data,        \* on each member's disk: the updates,
  copy,        \* the last lease that it saw,
  known,       \* the highest epoch that it has heard of,
  incarnation, \* and how often that disk was lost
  leads,       \* the epoch that it leads, 0: none
  makes,       \* whether it has asked for a lease made anew and does not know the outcome
  leaving,     \* of a leader: whom its commits wait for still, not in sync any more, and since when
  acked,
  newest,      \* the newest lease there ever was
  blind,       \* something was done that nobody could know to be wrong
  left         \* how much of what is bounded may still happen

disk == <<data, copy, known, incarnation>>
vars == <<lease, past, wire, file, disk, leads, makes, leaving, acked, newest, blind, left>>

Id(m) == <<m, incarnation[m]>>
Names(ids) == {id[1] : id \in ids}
Max(a, b) == IF a > b THEN a ELSE b

(* The epochs are dealt out to the primary set in turn. *)
NextEpoch(set, m, above) ==
  LET place == Cardinality({o \in set : o < m})
  IN CHOOSE e \in (above + 1)..(above + Cardinality(set)) : (e - 1) % Cardinality(set) = place

Wish(m) == Files[file[m]]

Init ==
  LET first == Lease(1, 1, 0, Files[1], {<<m, 0>> : m \in InSyncAtFirst})
      isIn(m) == m \in Files[1]
  IN /\ lease = first /\ newest = first /\ past = {} /\ wire = {}
     /\ file = [m \in Members |-> 1]
     /\ data = [m \in Members |-> {}]
     /\ copy = [m \in Members |-> IF isIn(m) THEN first ELSE None]
     /\ known = [m \in Members |-> IF isIn(m) THEN 1 ELSE 0]
     /\ incarnation = [m \in Members |-> 0]
     /\ leads = [m \in Members |-> IF m = 1 THEN 1 ELSE 0]
     /\ makes = [m \in Members |-> FALSE]
     /\ leaving = [m \in Members |-> [ids |-> {}, since |-> IF m = 1 THEN first ELSE None]]
     /\ acked = {} /\ blind = FALSE
     /\ left = [terms |-> Terms, changes |-> Changes, sets |-> SetChanges, crashes |-> Crashes,
                disks |-> LostDisks, deletions |-> Deletions, restorations |-> Restorations]

(* What may be put back. *)
Before(l) == IF left.restorations > 0 THEN past \cup {l} ELSE past

(* The store holds another lease from now on, and m knows. *)
Becomes(m, next) ==
  /\ lease' = next
  /\ past' = Before(lease)
  /\ newest' = IF IsOlder(newest, next) THEN next ELSE newest
  /\ copy' = [copy EXCEPT ![m] = next]
  /\ known' = [known EXCEPT ![m] = Max(@, next.epoch)]

(* It makes no difference when a member gets a file that it does not look at. *)
NewFile(m) ==
  /\ file[m] < Len(Files)
  /\ leads[m] # 0 \/ copy[m] = None \/ Mistake = "asks whom its own file names"
  /\ file' = [file EXCEPT ![m] = @ + 1]
  /\ UNCHANGED <<lease, past, wire, disk, leads, makes, leaving, acked, newest, blind, left>>

(* What m sees in the store is not as new as what it knows of: somebody has put it back. *)
IsFromThePast(m, l) == IsOlder(l, copy[m]) \/ l.epoch < known[m]

(* m goes by a lease from the past, and nobody has told it. *)
DoesNotKnow(m) == IsOlder(lease, newest) /\ ~IsFromThePast(m, lease)

Read(m) ==
  /\ lease # None /\ copy[m] # lease /\ ~IsFromThePast(m, lease)
  /\ copy' = [copy EXCEPT ![m] = lease]
  /\ known' = [known EXCEPT ![m] = Max(@, lease.epoch)]
  /\ leads' = [leads EXCEPT ![m] = IF lease.holder = m /\ lease.epoch = @ THEN @ ELSE 0]
  /\ UNCHANGED <<lease, past, wire, file, data, incarnation, makes, leaving, acked, newest, blind, left>>

HearOfEpoch(m, o) ==
  /\ known[o] > known[m]
  /\ known' = [known EXCEPT ![m] = known[o]]
  /\ leads' = [leads EXCEPT ![m] = 0]
  /\ UNCHANGED <<lease, past, wire, file, data, copy, incarnation, makes, leaving, acked, newest, blind, left>>

-----------------------------------------------------------------------------
(* The leader. *)

HasKept(id, since) ==
  Id(id[1]) # id \/ (copy[id[1]] # None /\ ~IsOlder(copy[id[1]], since))

(* Whoever is not in sync any more is waited for until all that are have kept that. *)
WaitsFor(m) ==
  LET others == copy[m].inSync \ {Id(m)}
      isKept == \A id \in others : HasKept(id, leaving[m].since)
  IN others \cup IF isKept THEN {} ELSE leaving[m].ids

Follows(id, epoch) ==
  /\ Id(id[1]) = id /\ leads[id[1]] = 0 /\ ~makes[id[1]] /\ known[id[1]] <= epoch

(* All that the commit waits for confirm it. *)
Commit(m, u) ==
  /\ leads[m] # 0 /\ u \notin acked
  /\ \A id \in WaitsFor(m) : Follows(id, leads[m])
  /\ LET all == {m} \cup Names(WaitsFor(m))
     IN /\ data' = [o \in Members |-> IF o \in all THEN data[m] \cup {u} ELSE data[o]]
        /\ known' = [o \in Members |-> IF o \in all THEN leads[m] ELSE known[o]]
  /\ acked' = acked \cup {u}
  /\ UNCHANGED <<lease, past, wire, file, copy, incarnation, leads, makes, leaving, newest, blind, left>>

(* The leader writes its lease. *)
Keep(m, next) ==
  /\ leads[m] # 0 /\ copy[m] = lease
  /\ Becomes(m, next)
  /\ leads' = [leads EXCEPT ![m] = next.epoch]
  /\ LET gone == lease.inSync \ next.inSync
     IN leaving' = [leaving EXCEPT ![m] = [ids |-> (@.ids \cup gone) \ next.inSync,
                                          since |-> IF gone = {} THEN @.since ELSE next]]
  /\ blind' = (blind \/ DoesNotKnow(m))
  /\ UNCHANGED <<wire, file, data, incarnation, makes, acked>>

Shrink(m, id) ==
  /\ left.changes > 0 /\ left' = [left EXCEPT !.changes = @ - 1]
  /\ lease # None /\ id \in lease.inSync /\ id # Id(m)
  /\ Keep(m, [lease EXCEPT !.inSync = @ \ {id}, !.revision = @ + 1])

(* A member has caught up, and is in sync from now on. *)
Join(m, o) ==
  /\ left.changes > 0 /\ left' = [left EXCEPT !.changes = @ - 1]
  /\ leads[m] # 0 /\ copy[m] = lease
  /\ o \in lease.set \/ Mistake = "anyone joins"
  /\ Id(o) \notin lease.inSync
  /\ Follows(Id(o), leads[m]) /\ HasKept(Id(o), leaving[m].since) /\ copy[o] # None
  /\ LET next == [lease EXCEPT !.inSync = {i \in @ : i[1] # o} \cup {Id(o)}, !.revision = @ + 1]
     IN /\ lease' = next /\ past' = Before(lease)
        /\ newest' = IF IsOlder(newest, next) THEN next ELSE newest
        /\ copy' = [copy EXCEPT ![m] = next]
        /\ data' = [data EXCEPT ![o] = data[m]]
        /\ known' = [known EXCEPT ![o] = leads[m]]
  /\ blind' = (blind \/ DoesNotKnow(m))
  /\ UNCHANGED <<wire, file, incarnation, leads, makes, leaving, acked>>

(***************************************************************************)
(* The leader does what its file wishes, one member at a time. The epochs  *)
(* are dealt out anew then, above all that anybody may have had in mind    *)
(* by the old set.                                                         *)
(***************************************************************************)
ChangeSet(m, o) ==
  /\ left.sets > 0 /\ left' = [left EXCEPT !.sets = @ - 1]
  /\ leads[m] # 0 /\ lease # None /\ o # m
  /\ (o \in Wish(m)) # (o \in lease.set)
  /\ LET set == IF o \in lease.set THEN lease.set \ {o} ELSE lease.set \cup {o}
         epoch == NextEpoch(set, m, IF Mistake = "deals epochs out anew at once" THEN lease.epoch
                                    ELSE lease.epoch + Cardinality(lease.set))
     IN Keep(m, Lease(m, epoch, 0, set, {i \in lease.inSync : i[1] \in set}))

-----------------------------------------------------------------------------
(* The next leader. *)

Takeover(m) ==
  /\ left.terms > 0 /\ left' = [left EXCEPT !.terms = @ - 1]
  /\ lease # None /\ copy[m] = lease /\ leads[m] = 0 /\ ~makes[m]
  /\ known[m] <= lease.epoch \/ Mistake = "takes over a lease from the past"
  /\ m \in lease.set /\ Id(m) \in lease.inSync
  /\ \E keeps \in {TRUE, FALSE} :
       LET next == Lease(m, NextEpoch(lease.set, m, Max(lease.epoch, known[m])), 0, lease.set,
                         IF keeps THEN lease.inSync ELSE {i \in lease.inSync : i[1] # lease.holder \/ i = Id(m)})
       IN /\ Becomes(m, next)
          /\ leads' = [leads EXCEPT ![m] = next.epoch]
          /\ leaving' = [leaving EXCEPT ![m] = [ids |-> {}, since |-> next]]
  /\ blind' = (blind \/ DoesNotKnow(m))
  /\ UNCHANGED <<wire, file, data, incarnation, makes, acked>>

Newest(copies) == CHOOSE c \in copies : \A d \in copies : ~IsOlder(c, d)

(***************************************************************************)
(* Who must be heard: the primary set of the newest copy, and whom the     *)
(* file of a member names that has no copy. It may have known of a newer.  *)
(***************************************************************************)
MustBeHeard(heard) ==
  LET copies == {copy[o] : o \in heard} \ {None}
      forgetful == {o \in heard : copy[o] = None}
  IN (IF copies = {} THEN {} ELSE Newest(copies).set)
     \cup (IF Mistake = "goes by the newest copy alone" THEN {} ELSE UNION {Wish(o) : o \in forgetful})

(***************************************************************************)
(* There is no lease, or one from the past, which is as good as none.      *)
(***************************************************************************)
IsGone(m, last) ==
  IF lease = None THEN TRUE ELSE IsOlder(lease, last) \/ lease.epoch < known[m]

IsBeyondRecovery(last) ==
  /\ IsOlder(last, newest)
  /\ \A m \in Members : Id(m) \notin newest.inSync

Recover(m) ==
  /\ left.terms > 0 /\ left' = [left EXCEPT !.terms = @ - 1]
  /\ leads[m] = 0 /\ ~makes[m]
  /\ \E heard \in SUBSET Members :
       LET copies == {copy[o] : o \in heard} \ {None}
           last == Newest(copies)
           epoch == NextEpoch(last.set, m, Max(last.epoch, known[m]))
           next == Lease(m, epoch, 0, last.set, {Id(m)})
       IN /\ m \in heard /\ copies # {}
          /\ IF Mistake = "asks whom its own file names"
             THEN heard = Wish(m) \cup {m} ELSE MustBeHeard(heard) \subseteq heard
          /\ IsGone(m, last)
          /\ \A o \in heard : known[o] <= last.epoch /\ (makes[o] => LateCreates)
          /\ Id(m) \in last.inSync
          /\ \A o \in heard : Id(o) \in last.inSync => leads[o] = 0
          /\ blind' = (blind \/ IsBeyondRecovery(last))
          /\ IF LateCreates
             THEN /\ wire' = wire \cup {[expected |-> lease, next |-> next]}
                  /\ makes' = [makes EXCEPT ![m] = TRUE]
                  /\ UNCHANGED <<lease, past, newest, copy, known, leads, leaving>>
             ELSE /\ Becomes(m, next)
                  /\ leads' = [leads EXCEPT ![m] = epoch]
                  /\ leaving' = [leaving EXCEPT ![m] = [ids |-> {}, since |-> next]]
                  /\ UNCHANGED <<wire, makes>>
  /\ UNCHANGED <<file, data, incarnation, acked>>

(* A lease made anew arrives, if the store still holds what it held. Its maker may have ended since. *)
Arrive(p) ==
  /\ wire' = wire \ {p}
  /\ LET m == p.next.holder
     IN IF p.expected = lease
        THEN /\ lease' = p.next /\ past' = Before(lease)
             /\ newest' = IF IsOlder(newest, p.next) THEN p.next ELSE newest
             /\ IF makes[m]
                THEN /\ leads' = [leads EXCEPT ![m] = p.next.epoch]
                     /\ copy' = [copy EXCEPT ![m] = p.next]
                     /\ known' = [known EXCEPT ![m] = Max(@, p.next.epoch)]
                     /\ leaving' = [leaving EXCEPT ![m] = [ids |-> {}, since |-> p.next]]
                ELSE UNCHANGED <<leads, copy, known, leaving>>
        ELSE UNCHANGED <<lease, past, newest, leads, copy, known, leaving>>
  /\ makes' = [makes EXCEPT ![p.next.holder] = FALSE]
  /\ UNCHANGED <<file, data, incarnation, acked, blind, left>>

(***************************************************************************)
(* Who leads writes its state over one from the past, when all that its    *)
(* commits wait for have said that they know of no later term: nobody else *)
(* could have taken over.                                                  *)
(***************************************************************************)
PutRight(m) ==
  /\ leads[m] # 0 /\ lease # None /\ IsOlder(lease, copy[m])
  /\ \/ Mistake = "writes over the past without a word of the others"
     \/ \A id \in WaitsFor(m) : Follows(id, leads[m])
  /\ Becomes(m, [copy[m] EXCEPT !.revision = @ + 1])
  /\ UNCHANGED <<wire, file, data, incarnation, leads, makes, leaving, acked, blind, left>>

-----------------------------------------------------------------------------
(* Faults. *)

Crash(m) ==
  /\ left.crashes > 0 /\ left' = [left EXCEPT !.crashes = @ - 1]
  /\ leads' = [leads EXCEPT ![m] = 0]
  /\ makes' = [makes EXCEPT ![m] = FALSE]
  /\ UNCHANGED <<lease, past, wire, file, disk, leaving, acked, newest, blind>>

LoseDisk(m) ==
  /\ left.disks > 0 /\ left' = [left EXCEPT !.disks = @ - 1]
  /\ leads' = [leads EXCEPT ![m] = 0]
  /\ makes' = [makes EXCEPT ![m] = FALSE]
  /\ data' = [data EXCEPT ![m] = {}]
  /\ copy' = [copy EXCEPT ![m] = None]
  /\ known' = [known EXCEPT ![m] = 0]
  /\ incarnation' = [incarnation EXCEPT ![m] = @ + 1]
  /\ UNCHANGED <<lease, past, wire, file, leaving, acked, newest, blind>>

Delete ==
  /\ left.deletions > 0 /\ left' = [left EXCEPT !.deletions = @ - 1]
  /\ lease # None
  /\ lease' = None /\ past' = Before(lease)
  /\ UNCHANGED <<wire, file, disk, leads, makes, leaving, acked, newest, blind>>

(* An older state of the lease comes back, as from a snapshot of the store. *)
Restore ==
  /\ left.restorations > 0 /\ left' = [left EXCEPT !.restorations = @ - 1]
  /\ \E l \in past \ {None} :
       /\ lease' = l
       /\ past' = Before(lease)
  /\ UNCHANGED <<wire, file, disk, leads, makes, leaving, acked, newest, blind>>

-----------------------------------------------------------------------------
(* Files for configurations. *)
OneIsAdded == <<{1, 2}, {1, 2, 3}>>
OneIsRemoved == <<{1, 2, 3}, {1, 2}>>
OneIsReplaced == <<{1, 2}, {1, 3}>>
TheLeaderIsRemoved == <<{1, 2}, {2}>>
AllStay == <<{1, 2, 3}>>

Next ==
  \/ Delete \/ Restore
  \/ \E p \in wire : Arrive(p)
  \/ \E m \in Members :
       \/ NewFile(m) \/ Read(m) \/ Takeover(m) \/ Recover(m) \/ PutRight(m)
       \/ Crash(m) \/ LoseDisk(m)
       \/ \E u \in Updates : Commit(m, u)
       \/ \E o \in Members : Join(m, o) \/ ChangeSet(m, o) \/ HearOfEpoch(m, o)
       \/ lease # None /\ \E id \in lease.inSync : Shrink(m, id)

PrimariesSpec == Init /\ [][Next]_vars

(* Whoever may lead holds what was acknowledged. *)
MayLeadHoldsAll ==
  lease # None /\ ~blind /\ lease \notin past =>
    \A m \in Members : Id(m) \in lease.inSync => acked \subseteq data[m]

(* Only members of the primary set lead, or may. *)
OnlyMembersMayLead ==
  lease # None => Names(lease.inSync) \subseteq lease.set /\ lease.holder \in lease.set

OneLeaderPerTerm ==
  \A m, o \in Members : m # o /\ leads[m] # 0 => leads[m] # leads[o]
-----------------------------------------------------------------------------
(* For configurations that would be too large otherwise. *)
FaultsComeLate ==
  acked # {} \/ (left.deletions = Deletions /\ left.disks = LostDisks /\ left.restorations = Restorations)

(* States that differ only in what cannot matter any more count as one. *)
Matters ==
  <<lease, past, wire, file, disk, leads, makes, acked, blind, left,
    [m \in Members |-> IF leads[m] = 0 THEN {} ELSE leaving[m]],
    IF left.deletions = 0 /\ left.restorations = 0 /\ lease # None THEN None ELSE newest>>
=============================================================================
