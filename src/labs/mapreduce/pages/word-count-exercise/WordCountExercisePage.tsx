import { greatest } from 'd3-array'
import { useMemo, useState } from 'react'
import {
  formatExerciseSplits,
  parseExerciseSplits,
  solveWordCountExercise,
  WORD_COUNT_EXERCISE_LIMITS,
  wordCountExerciseUrlCodec,
} from '../../../../page-models/mapreduce/word-count-exercise/wordCountExercise.ts'
import { formatProblemExercisePath } from '../../../../problems/exercisePath.ts'
import { useIsQuestionOpen, useLectureTask } from '../../../../store/presentedStop.ts'
import { LabeledSelect } from '../../../../ui/controls/LabeledSelect.tsx'
import {
  ExerciseChoiceField,
  ExerciseNumberField,
  ExerciseQuestionFields,
  ExerciseTextField,
} from '../../../../ui/exercise/ExerciseFields.tsx'
import { ExercisePage } from '../../../../ui/exercise/ExercisePage.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import { usePermissions } from '../../../../ui/page/usePermissions.ts'
import type { LabPageProps } from '../../../lab.ts'
import { WordCountPhaseTables } from './WordCountPhaseTables.tsx'
import { createWordCountScenario, formatWordCountHeadline } from './wordCountScenario.ts'

const PARTITIONERS = { firstLetter: 'First letter', hash: 'String hash', text: 'Hadoop Text hash' }
const LESSON_PARTITIONERS = { firstLetter: 'First letter', hash: 'Hash' }

/** Shows the pairs after every phase of a word count on the user's splits. */
export function WordCountExercisePage(props: LabPageProps) {
  const [exercise, update] = usePageState(props, wordCountExerciseUrlCodec)
  const answer = useMemo(() => solveWordCountExercise(exercise), [exercise])
  const { splits, reducers, combiner, partitioner } = exercise
  const key = answer.maps[0]?.emitted[0]?.[0]
  const { canExplore } = usePermissions()
  const isTask = useLectureTask() !== undefined
  const isQuestionOpen = useIsQuestionOpen()
  // A question depends on every option, so none may be hidden.
  const hasAllOptions = (canExplore && !isTask) || isQuestionOpen
  const [chosenWord, follow] = useState<string>()
  const counts = answer.reduces.flatMap(({ output }) => output)
  const [followed] = counts.find(([word]) => word === chosenWord) ?? greatest(counts, ([, count]) => count) ?? []
  return (
    <ExercisePage
      question="Word count"
      headline={formatWordCountHeadline(exercise, answer)}
      scenario={() => createWordCountScenario(exercise, answer)}
      tryFirstPath={
        key && canExplore && exercise.words === 'plain'
          ? formatProblemExercisePath('mapreduce-shuffle', {
              reducers,
              combiner,
              partitioner,
              maps: formatExerciseSplits(splits),
              key,
              try: 1,
            })
          : undefined
      }
      fields={
        <>
          <ExerciseTextField
            label={`Splits (one per line, up to ${WORD_COUNT_EXERCISE_LIMITS.splits})`}
            width={360}
            lines={3}
            value={exercise.splits}
            format={formatExerciseSplits}
            parse={parseExerciseSplits}
            onChange={(splits) => update({ splits })}
          />
          <ExerciseNumberField
            label="Reducers"
            min={1}
            max={WORD_COUNT_EXERCISE_LIMITS.reducers}
            value={exercise.reducers}
            onChange={(reducers) => update({ reducers })}
          />
          <ExerciseChoiceField
            label="Combiner"
            options={{ off: 'Off', on: 'On' }}
            value={exercise.combiner}
            onChange={(combiner) => update({ combiner })}
          />
          <ExerciseChoiceField<string>
            label="Partition by"
            options={hasAllOptions ? PARTITIONERS : LESSON_PARTITIONERS}
            value={exercise.partitioner}
            onChange={(partitioner) => update({ partitioner: partitioner as keyof typeof PARTITIONERS })}
          />
          {hasAllOptions && (
            <ExerciseChoiceField
              label="Case and punctuation"
              options={{ plain: 'Ignore', asTheyStand: 'Keep' }}
              value={exercise.words}
              onChange={(words) => update({ words })}
            />
          )}
          {followed !== undefined && !isTask && !isQuestionOpen && (
            <ExerciseQuestionFields>
              <LabeledSelect
                label="Follow the word"
                options={Object.fromEntries(counts.map(([word]) => [word, word]))}
                value={followed}
                onChange={follow}
              />
            </ExerciseQuestionFields>
          )}
        </>
      }
    >
      <WordCountPhaseTables exercise={exercise} answer={answer} followed={followed} onFollow={follow} />
    </ExercisePage>
  )
}
