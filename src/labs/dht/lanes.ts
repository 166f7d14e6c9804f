import type { Address } from '../../engine/kernel/role.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { Id } from '../../protocols/dht/identifiers.ts'
import { nodeOfStep } from '../../scene/laneFolding.ts'

/** Returns the nodes that take part in a run, sorted by identifier. */
export function lanes(recording: Recording<unknown>, length: number): readonly Address[] {
  const taking = new Set<Id>()
  for (const step of recording.steps.slice(0, length)) {
    const node = nodeOfStep(recording, step)
    if (node !== null) taking.add(node as Id)
    if (step.from !== null) taking.add(step.from as Id)
  }
  return [...taking].sort((a, b) => a - b)
}
