import type { Address } from '../../engine/kernel/role.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { sortIdsAscending } from '../../protocols/dht/identifiers.ts'
import { nodeWhereStepHappens } from '../../scene/timeline/laneFolding.ts'

/** Returns the nodes that take part in a run, sorted by identifier. */
export function listDhtNodesForTimeline(recording: Recording, length: number): readonly Address[] {
  const participants = new Set<DhtId>()
  for (const step of recording.steps.slice(0, length)) {
    const node = nodeWhereStepHappens(recording, step)
    if (node !== null) participants.add(node as DhtId)
    if (step.from !== null) participants.add(step.from as DhtId)
  }
  return sortIdsAscending(participants)
}
