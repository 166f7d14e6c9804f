import type { CombinedSystemsFact } from '../../protocols/stack/facts.ts'
import type { TimelineMarksByFactKind } from '../createFactNarration.ts'
import { defineMilestones } from '../defineMilestones.ts'

/** The milestones that exist only in the lab that combines all systems. */
const milestones = defineMilestones({
  crashMachine: (machine: string) => `${machine} crashes`,
  jobLosesMachine: (machine: string) => `Jobtracker marks ${machine} dead`,
  storeUnavailable: () => 'Store unavailable',
})

export const combinedSystemsMarks: TimelineMarksByFactKind<CombinedSystemsFact> = {
  machineCrashed: ({ machine, isLastNode }) => (isLastNode ? milestones.crashMachine(machine) : 'routine'),
  machineLostWithSlot: ({ machine }) => milestones.jobLosesMachine(machine),
  workerPingsStopped: () => 'routine',
  replicaListIgnored: ({ reason }) => (reason === 'late' ? 'routine' : undefined),
  storeRequestAbandoned: () => milestones.storeUnavailable(),
  postponedPutsResumed: ({ count }) => (count === 0 ? 'routine' : undefined),
  ringNeighborsUnchanged: () => 'routine',
  ringNeighborsLearned: () => 'routine',
  ownedKeysShared: () => 'routine',
  sharedKeysMerged: ({ copied }) => (copied.length === 0 ? 'routine' : undefined),
}
