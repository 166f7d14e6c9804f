import { Recorder } from '../../engine/record/recorder.ts'
import { narratedChordProtocol } from '../../narration/chord/protocol.ts'
import type { ChordActionInput } from '../../protocols/chord/config.ts'
import { writeInNotation } from '../../protocols/dht/notation.ts'
import { createProblemScenarioHeader, readProblemScenario } from '../observedRun.ts'
import { chordConfigOfExercise } from './chordExercise.ts'
import { createChordExerciseKeySteps } from './exerciseKeySteps.ts'
import { createJoinAndStabilizeActions } from './ringScenario.ts'
import { formatChordQuestion } from './ringText.ts'
import type { ChordExerciseSolution } from './solveExercise.ts'

/** Runs a lookup, join or failure. Returns its scenario, whose key steps lead to the solution, and its recording. */
export function runChordExercise(solution: ChordExerciseSolution) {
  const { exercise } = solution
  const document = {
    ...createProblemScenarioHeader('chord', writeInNotation(formatChordQuestion(exercise), exercise.notation)),
    summary: `A ring with m = ${exercise.bits}. All pointers are correct at the start.`,
    config: chordConfigOfExercise(exercise),
    actions: listActions(solution),
  }
  const recorder = new Recorder(narratedChordProtocol, readProblemScenario(narratedChordProtocol, document))
  recorder.advance(Number.POSITIVE_INFINITY)
  const { recording } = recorder
  const beats = createChordExerciseKeySteps(solution, recording)
  return { scenario: { ...document, beats }, recording }
}

/**
 * Returns the scenario's actions. Maintenance runs only on the nodes whose pointers must change. On the other nodes, it
 * would only make the run longer.
 */
function listActions({ answer, rows }: ChordExerciseSolution): ChordActionInput[] {
  if (answer.kind === 'lookup') return [{ do: 'lookup', from: answer.from, key: answer.key }]
  const { node, predecessor, successor, changedRows } = answer
  const fixFingers = changedRows.map(({ id }): ChordActionInput => ({ do: 'fixFingers', node: id }))
  if (answer.kind === 'join')
    return [...createJoinAndStabilizeActions(node, predecessor), { do: 'fixFingers', node }, ...fixFingers]
  // The node before the predecessor also has the failed node in its successor list.
  const secondPredecessor = rows.at(rows.findIndex(({ id }) => id === predecessor) - 1)?.id ?? predecessor
  return [
    { do: 'crash', node },
    { do: 'checkPredecessor', node: successor },
    { do: 'stabilize', node: predecessor },
    { do: 'stabilize', node: secondPredecessor },
    ...fixFingers,
  ]
}
