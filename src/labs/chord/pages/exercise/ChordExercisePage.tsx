import { useMemo, useState } from 'react'
import {
  chordExerciseUrlCodec,
  fillChordFormWithExamples,
  toChordExercise,
} from '../../../../page-models/chord/ring-exercise/exerciseForm.ts'
import { solveChordExercise } from '../../../../page-models/chord/ring-exercise/solveExercise.ts'
import { runChordExercise } from '../../../../problems/chord/exerciseScenario.ts'
import { formatChordQuestion } from '../../../../problems/chord/ringText.ts'
import {
  chipStyleOfExerciseNode,
  drawChordSolution,
  drawGivenChordRing,
} from '../../../../problems/chord/solutionFigure.ts'
import { formatProblemExercisePath } from '../../../../problems/exercisePath.ts'
import { ExercisePage } from '../../../../ui/exercise/ExercisePage.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import type { LabPageProps } from '../../../lab.ts'
import { ProblemFigureView } from '../../../ProblemFigureView.tsx'
import { ChordExerciseFields } from './ChordExerciseFields.tsx'
import { ExerciseFingerTables, LookupHopTable } from './ExerciseTables.tsx'
import { describeChordExerciseAnswer } from './exerciseText.ts'

/** The page "Enter your own exercise". The user types a ring and a question, and the page shows the full answer. */
export function ChordExercisePage(props: LabPageProps) {
  const [input, update] = usePageState(props, chordExerciseUrlCodec)
  const form = useMemo(() => fillChordFormWithExamples(input), [input])
  const current = useMemo(() => {
    const exercise = toChordExercise(form)
    return exercise && solveChordExercise(exercise)
  }, [form])
  const [lastValid, setLastValid] = useState(current)
  if (current !== undefined && current !== lastValid) setLastValid(current)
  const solution = current ?? lastValid
  const fields = <ChordExerciseFields form={form} update={update} />
  if (solution === undefined)
    return (
      <ExercisePage fields={fields} headline="Correct the marked field to see the answer." scenario={undefined}>
        {null}
      </ExercisePage>
    )
  const { exercise, answer } = solution
  const { m, nodes, firstFinger, keys, joins, from, key, rule } = form
  return (
    <ExercisePage
      question={formatChordQuestion(exercise)}
      fields={fields}
      headline={describeChordExerciseAnswer(solution)}
      toneOf={(id) => chipStyleOfExerciseNode(solution, Number(id))}
      note={
        current === undefined && 'This is the answer for your last valid input. Correct the marked field to update it.'
      }
      scenario={() => runChordExercise(solution).scenario}
      tryFirstPath={
        answer.kind === 'fail'
          ? undefined
          : formatProblemExercisePath(`chord-${answer.kind}`, {
              m,
              nodes,
              firstFinger,
              ...(answer.kind === 'join' ? { keys, joins } : { from, key, rule }),
              try: 1,
            })
      }
      givenFigure={<ProblemFigureView figure={drawGivenChordRing(exercise)} />}
      figure={<ProblemFigureView figure={drawChordSolution(solution)} />}
    >
      {answer.kind === 'lookup' && answer.hops.length > 0 && (
        <LookupHopTable answer={answer} firstFinger={exercise.firstFinger} />
      )}
      <ExerciseFingerTables solution={solution} />
    </ExercisePage>
  )
}
