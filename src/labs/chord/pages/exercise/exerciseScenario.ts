import { Recorder } from '../../../../engine/record/recorder.ts'
import { formatErrorSentences } from '../../../../engine/scenario/createExpectedGotError.ts'
import { validateScenario } from '../../../../engine/scenario/parse.ts'
import type { Scenario, ScenarioAction } from '../../../../engine/scenario/scenario.ts'
import { narratedChordProtocol } from '../../../../narration/chord/protocol.ts'
import { chordConfigOfExercise } from '../../../../page-models/chord/ring-exercise/chordExercise.ts'
import type { ChordExerciseSolution } from '../../../../page-models/chord/ring-exercise/solveExercise.ts'
import { createChordExerciseKeySteps } from './exerciseKeySteps.ts'
import { formatChordQuestion } from './exerciseText.ts'

/**
 * Creates the scenario that the "Step through it" button opens. Its run ends with the finger tables of the solution.
 */
export function createChordExerciseScenario(solution: ChordExerciseSolution): Scenario {
  const { exercise } = solution
  const document = {
    schema: 'clusterscope/1',
    lab: 'chord',
    title: formatChordQuestion(exercise),
    summary: `Your own exercise, on a ring with m = ${exercise.bits}. All pointers are correct at the start.`,
    network: { latency_ms: 10 },
    config: chordConfigOfExercise(exercise),
    actions: listActions(solution),
  }
  const parsed = validateScenario(document, { chord: narratedChordProtocol.format })
  if (!parsed.ok) throw new Error(formatErrorSentences(parsed.errors).join(' '))
  const recorder = new Recorder(narratedChordProtocol, parsed.scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  return { ...parsed.scenario, beats: createChordExerciseKeySteps(solution, recorder.recording) }
}

/**
 * Returns the scenario's actions. Maintenance runs only on the nodes whose pointers must change. On the other nodes, it
 * would only make the run longer.
 */
function listActions({ answer, rows }: ChordExerciseSolution): ScenarioAction[] {
  if (answer.kind === 'lookup') return [{ do: 'lookup', from: answer.from, key: answer.key }]
  const { node, predecessor, successor, changedRows } = answer
  const fixFingers = changedRows.map(({ id }) => ({ do: 'fixFingers', node: id }))
  if (answer.kind === 'join')
    return [
      { do: 'join', node, via: predecessor },
      { do: 'stabilize', node },
      { do: 'stabilize', node: predecessor },
      { do: 'fixFingers', node },
      ...fixFingers,
    ]
  // The node before the predecessor also has the failed node in its successor list.
  const secondPredecessor = rows.at(rows.findIndex(({ id }) => id === predecessor) - 1)?.id
  return [
    { do: 'fail', node },
    { do: 'checkPredecessor', node: successor },
    { do: 'stabilize', node: predecessor },
    { do: 'stabilize', node: secondPredecessor },
    ...fixFingers,
  ]
}
