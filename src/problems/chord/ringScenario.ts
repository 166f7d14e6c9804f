import type { ChordActionInput } from '../../protocols/chord/config.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { writeInNotation } from '../../protocols/dht/notation.ts'
import { createProblemScenarioHeader } from '../observedRun.ts'
import type { PracticeRing } from './ring.ts'
import { configOfRing } from './ringSystem.ts'

type ScenarioFields = Record<string, unknown>

/** Returns the scenario file of a Chord problem, without key steps. */
export function createRingScenario(
  title: string,
  ring: PracticeRing,
  keys: readonly DhtId[],
  actions: ScenarioFields[],
): ScenarioFields {
  return {
    ...createProblemScenarioHeader('chord', writeInNotation(title, ring.notation)),
    config: configOfRing({ ...ring, keys }),
    actions,
  }
}

/**
 * Returns the first key step of a Chord problem. The key step checks that the result has the value `equals` at `path`.
 */
export function createChordProblemStartKeyStep(path: string, equals: unknown, claim: string) {
  return { at: 'start', check: [{ path, equals }], label: 'Start', claim }
}

/** Returns the actions that make `node` join, and that correct all successors and predecessors. */
export function createJoinAndStabilizeActions(node: DhtId, predecessor: DhtId): ChordActionInput[] {
  return [
    { do: 'join', node, via: predecessor },
    { do: 'stabilize', node },
    { do: 'stabilize', node: predecessor },
  ]
}
