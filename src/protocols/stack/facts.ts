import type { FactUnionFromTable, FactWithoutFields } from '../../engine/kernel/fact.ts'
import type { DhtId } from '../dht/identifiers.ts'
import type { MapReduceFact } from '../mapreduce/facts.ts'
import type { MesosFact } from '../mesos/facts.ts'
import type { QuorumFact } from '../quorum/facts.ts'

/**
 * The facts (handlers' reports of what happened) from the code that connects the layers. A node also reports the facts
 * of its own lab, such as Mesos, so each `kind` here must differ from every `kind` in those labs.
 */
export type CombinedSystemsFact = FactUnionFromTable<{
  /** Reported once for each node of a crashing machine, because these nodes crash in separate steps. */
  machineCrashed: { machine: string; isLastNode: boolean }

  slotsRequested: { tasks: readonly string[] }
  slotChangeForwarded: FactWithoutFields
  /** `isInputLocal` is undefined for a reduce task. */
  slotUsed: { task: string; machine: string; isInputLocal: boolean | undefined }
  slotUnusable: { task: string; machine: string }
  slotReleased: { task: string }
  slotLost: { slot: string }
  machineLostWithSlot: { machine: string }
  workerPingsStopped: FactWithoutFields
  jobWaitTimedOut: { after_s: number }

  countsPassedToStore: FactWithoutFields
  countsQueued: { reduce: number; count: number }
  storeReadQueued: FactWithoutFields
  replicaLookupStarted: { word: string; id: DhtId }
  replicaListSent: { id: DhtId; replicas: readonly DhtId[] }
  replicaListIgnored: { reason: 'late' | 'tooFewReplicas' }
  replicaLookupRetried: { machine: string }
  storeRequestAbandoned: FactWithoutFields
  postponedPutsResumed: { count: number }

  ringNeighborsUnchanged: FactWithoutFields
  ringNeighborsLearned: FactWithoutFields
  ownedKeysShared: FactWithoutFields
  sharedKeysMerged: { from: string; copied: readonly string[] }
}>

/**
 * A fact (a handler's report of what happened) from any layer. Chord's are omitted, because no code here reads them.
 */
export type FactOfAnyLayer = CombinedSystemsFact | MapReduceFact | MesosFact | QuorumFact
