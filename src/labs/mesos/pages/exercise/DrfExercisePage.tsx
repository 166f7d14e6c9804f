import { useMemo } from 'react'
import { namesOfItems } from '../../../../engine/text/collections.ts'
import { parseKeyStepHeadline } from '../../../../narration/story/keyStepClaims.ts'
import {
  drfExerciseUrlCodec,
  formatDrfProblemFields,
  toDrfExercise,
} from '../../../../page-models/mesos/drf-exercise/drfInput.ts'
import {
  type DrfSolution,
  MAX_DRF_ROUNDS,
  solveDrfExercise,
} from '../../../../page-models/mesos/drf-exercise/drfRounds.ts'
import { createDrfScenario } from '../../../../page-models/mesos/drf-exercise/drfScenario.ts'
import { formatDrfTaskCounts } from '../../../../page-models/mesos/drf-exercise/drfText.ts'
import { formatProblemExercisePath } from '../../../../problems/exercisePath.ts'
import { drawDrfAllocation } from '../../../../problems/mesos/drfFigure.ts'
import { ExercisePage } from '../../../../ui/exercise/ExercisePage.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import type { LabPageProps } from '../../../lab.ts'
import { ProblemFigureView } from '../../../ProblemFigureView.tsx'
import { DrfFinalAllocationTable, DrfRoundsTable } from './DrfAnswerTables.tsx'
import { DrfExerciseFields } from './DrfExerciseFields.tsx'

function describeResult({ rounds, final, isComplete }: DrfSolution): string {
  if (rounds.length === 0) return '*No task fits*, because each task needs more of a resource than the cluster has.'
  const counts = formatDrfTaskCounts(final)
  return isComplete ? `DRF gives ${counts}.` : `In the first ${MAX_DRF_ROUNDS} rounds, DRF gives ${counts}.`
}

/** Solves the user's own DRF exercise, and shows the allocation round by round. */
export function DrfExercisePage(props: LabPageProps) {
  const [input, set] = usePageState(props, drfExerciseUrlCodec)
  const exercise = useMemo(() => toDrfExercise(input), [input])
  const solution = useMemo(() => solveDrfExercise(exercise), [exercise])
  const names = namesOfItems(exercise.frameworks)
  const hasRounds = solution.rounds.length > 0
  return (
    <ExercisePage
      question="Dominant resource fairness (DRF)"
      fields={<DrfExerciseFields input={input} onChange={set} />}
      headline={parseKeyStepHeadline(describeResult(solution), names)}
      note={
        !solution.isComplete &&
        `More tasks would fit, but this page stops after ${MAX_DRF_ROUNDS} rounds. Enter a smaller cluster or larger tasks to see the final allocation.`
      }
      scenario={hasRounds ? () => createDrfScenario(exercise, solution, 'Your DRF exercise') : undefined}
      tryFirstPath={formatProblemExercisePath('mesos-drf', { ...formatDrfProblemFields(exercise), try: 1 })}
      givenFigure={<ProblemFigureView figure={drawDrfAllocation(exercise)} />}
      figure={<ProblemFigureView figure={drawDrfAllocation(exercise, solution)} />}
    >
      <DrfFinalAllocationTable exercise={exercise} solution={solution} />
      {hasRounds && <DrfRoundsTable solution={solution} />}
    </ExercisePage>
  )
}
