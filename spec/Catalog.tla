------------------------------- MODULE Catalog -------------------------------
(***************************************************************************)
(* Which zones there are is a zone itself, the catalog. This module is     *)
(* about one name, whose zone is made, removed and made again, each time   *)
(* with another id. How a change is committed is said in Zonekeeper.tla.   *)
(* Here it is enough that a change, of the catalog or of a zone, is        *)
(* committed when all members in sync hold it, and that one of them takes  *)
(* over.                                                                   *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
  Members,
  MaxZones,   \* how often the zone is made
  MaxTerms,
  Mistake     \* a rule that is turned off, or "none"

Ids == 1..MaxZones
NoZone == [id |-> 0, stage |-> "none"]
Absent == {0} \* no file

VARIABLES
  leader, term, inSync,
  catalog,  \* of each member: the zone that it knows of, and which change that was
  file,     \* of each member and zone: in which zones what it holds was written
  made,     \* the last id
  acked,    \* zones in which an update was acknowledged
  removed   \* zones whose end is committed

vars == <<leader, term, inSync, catalog, file, made, acked, removed>>

Entry(m) == [id |-> catalog[m].id, stage |-> catalog[m].stage]
HasCommitted == \A m \in inSync : catalog[m] = catalog[leader]
Id == catalog[leader].id
Stage == catalog[leader].stage

Init ==
  /\ leader = CHOOSE m \in Members : TRUE
  /\ term = 1
  /\ inSync = Members
  /\ catalog = [m \in Members |-> [id |-> 0, stage |-> "none", change |-> <<1, 0>>]]
  /\ file = [m \in Members |-> [i \in Ids |-> Absent]]
  /\ made = 0 /\ acked = {} /\ removed = {}

(* The leader's next catalog. *)
Becomes(id, stage) ==
  catalog' = [catalog EXCEPT ![leader] =
    [id |-> id, stage |-> stage, change |-> <<term, @.change[2] + 1>>]]

(* Files of zones that the catalog does not have go. *)
WithoutOthers(files, id) == [i \in Ids |-> IF i = id THEN files[i] ELSE Absent]

Make ==
  /\ Id = 0 /\ HasCommitted /\ made < MaxZones
  /\ made' = made + 1
  /\ Becomes(made', "new")
  /\ file' = [file EXCEPT ![leader][made'] = {}]
  /\ UNCHANGED <<leader, term, inSync, acked, removed>>

(* Clients see the zone when all who may lead hold it. *)
Serve ==
  /\ Stage = "new" /\ HasCommitted
  /\ \A m \in inSync : file[m][Id] # Absent \/ Mistake = "serves before all hold it"
  /\ Becomes(Id, "served")
  /\ UNCHANGED <<leader, term, inSync, file, made, acked, removed>>

(* What is not made to its end is given up, by the next leader at the latest. *)
GiveUp ==
  /\ Stage = "new"
  /\ Becomes(0, "none")
  /\ file' = [file EXCEPT ![leader] = WithoutOthers(@, 0)]
  /\ UNCHANGED <<leader, term, inSync, made, acked, removed>>

End ==
  /\ Stage = "served" /\ HasCommitted
  /\ IF Mistake = "removes at once"
     THEN Becomes(0, "none") /\ file' = [file EXCEPT ![leader] = WithoutOthers(@, 0)]
     ELSE Becomes(Id, "gone") /\ UNCHANGED file
  /\ UNCHANGED <<leader, term, inSync, made, acked, removed>>

(* Data goes when all who may lead know that nobody needs it. *)
Forget ==
  /\ Stage = "gone" /\ HasCommitted
  /\ Becomes(0, "none")
  /\ file' = [file EXCEPT ![leader] = WithoutOthers(@, 0)]
  /\ removed' = removed \cup {Id}
  /\ UNCHANGED <<leader, term, inSync, made, acked>>

(* Those who have the zone as a new one confirm its updates, too, and would give it up. *)
TakesUpdates ==
  Stage = "served" /\ (HasCommitted \/ Mistake = "writes before the catalog is committed")

Write ==
  /\ TakesUpdates /\ file[leader][Id] # Absent
  /\ file' = [file EXCEPT ![leader][Id] = @ \cup {Id}]
  /\ UNCHANGED <<leader, term, inSync, catalog, made, acked, removed>>

Acknowledge ==
  /\ TakesUpdates
  /\ \A m \in inSync : Id \in file[m][Id]
  /\ acked' = acked \cup {Id}
  /\ UNCHANGED <<leader, term, inSync, catalog, file, made, removed>>

(* A member gets the leader's catalog. It may be one that is never committed. *)
FollowCatalog(m) ==
  /\ m # leader /\ catalog[m] # catalog[leader]
  /\ catalog' = [catalog EXCEPT ![m] = catalog[leader]]
  /\ LET old == UNION {file[m][i] : i \in Ids} IN
     file' = [file EXCEPT ![m] =
       IF Mistake = "knows zones by name" /\ Id # 0 /\ old # Absent
       THEN [i \in Ids |-> IF i = Id THEN old \ Absent ELSE Absent]
       ELSE WithoutOthers(@, Id)]
  /\ UNCHANGED <<leader, term, inSync, made, acked, removed>>

(* It gets what the zone is at the leader: all, or what follows on what it has. *)
FollowZone(m) ==
  /\ m # leader /\ Id # 0 /\ catalog[m].id = Id /\ file[leader][Id] # Absent
  /\ file' = [file EXCEPT ![m][Id] =
       IF Mistake = "knows zones by name" /\ @ # Absent
       THEN @ \cup file[leader][Id]
       ELSE file[leader][Id]]
  /\ UNCHANGED <<leader, term, inSync, catalog, made, acked, removed>>

Leave(m) ==
  /\ m \in inSync \ {leader}
  /\ inSync' = inSync \ {m}
  /\ UNCHANGED <<leader, term, catalog, file, made, acked, removed>>

(* Only a zone that is served has to be held. One that is gone is removed for good when somebody *)
(* comes without it, so nobody may be in sync then who would serve it again.                     *)
Join(m) ==
  /\ m \notin inSync /\ catalog[m] = catalog[leader]
  /\ Stage = "served" => file[m][Id] # Absent /\ file[leader][Id] \subseteq file[m][Id]
  /\ Stage = "gone" => HasCommitted \/ Mistake = "joins beside one that would serve it again"
  /\ inSync' = inSync \cup {m}
  /\ removed' = IF Stage = "gone" /\ HasCommitted THEN removed \cup {Id} ELSE removed
  /\ UNCHANGED <<leader, term, catalog, file, made, acked>>

(* The new leader's catalog is what it holds; its change is of its own term. *)
TakeOver(m) ==
  /\ m \in inSync \ {leader} /\ term < MaxTerms
  /\ leader' = m /\ term' = term + 1
  /\ inSync' = inSync \ {leader}
  /\ catalog' = [catalog EXCEPT ![m].change = <<term + 1, 0>>]
  /\ UNCHANGED <<file, made, acked, removed>>

Next ==
  \/ Make \/ Serve \/ GiveUp \/ End \/ Forget \/ Write \/ Acknowledge
  \/ \E m \in Members :
       FollowCatalog(m) \/ FollowZone(m) \/ Leave(m) \/ Join(m) \/ TakeOver(m)

CatalogSpec == Init /\ [][Next]_vars

(* Whoever may lead holds what was acknowledged in each zone that was not removed. *)
ZonesKeepTheirUpdates ==
  \A i \in acked \ removed : \A m \in inSync : i \in file[m][i]

(* Whoever may lead has the zone that clients see. *)
WhatIsServedIsHeld ==
  Stage = "served" => \A m \in inSync : file[m][Id] # Absent

(* A zone whose end is committed is served by nobody who may lead. *)
RemovedForGood ==
  \A m \in inSync : catalog[m].id \in removed => catalog[m].stage = "gone"

(* Nothing of a zone comes back in one that was made again. *)
NothingOldComesBack ==
  \A m \in inSync : \A i \in Ids : file[m][i] = Absent \/ file[m][i] \subseteq {i}
=============================================================================
