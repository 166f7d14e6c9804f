import type { ChordFact } from '../../../protocols/chord/facts.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { PreviewedHop } from '../model/lookupPreview.ts'
import type { ChordFrame } from '../typedRun.ts'

/** Reading a step's facts runs its handler again, so the search gives up on a very long lookup. */
const MAX_STEPS_BACK = 128

/** Returns the hops that the nodes have chosen for the user's request of the last step, the latest first. */
export function listHopsOfRequest({ last, recording }: ChordFrame): PreviewedHop[] {
  const hops = new Map<DhtId, PreviewedHop>()
  let step = last
  for (let count = 0; step && count < MAX_STEPS_BACK; count++) {
    const from = step.node as DhtId
    const choice = (step.facts as readonly ChordFact[]).findLast(
      (fact) => fact.kind === 'hopChosen' || fact.kind === 'hopSuggested',
    )
    // After a timeout, a node's later choice replaces its earlier choice.
    if (choice?.query.operation && !hops.has(from)) hops.set(from, { ...choice.hop, from })
    step = step.causedBy === null || step.kind === 'command' ? undefined : recording.step(step.causedBy)
  }
  return [...hops.values()]
}
