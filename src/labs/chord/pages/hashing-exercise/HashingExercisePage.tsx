import {
  ExerciseChoiceField,
  ExerciseQuestionFields,
  ExerciseTextField,
} from '../../../../ui/exercise/ExerciseFields.tsx'
import { ExercisePage } from '../../../../ui/exercise/ExercisePage.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import type { LabPageProps } from '../../../lab.ts'
import { HashingRing } from './HashingRing.tsx'
import { HashingTables } from './HashingTables.tsx'
import {
  formatAddedServer,
  formatHashedKey,
  formatHashRingServers,
  HASHING_EXERCISE_LIMITS,
  hashingExerciseUrlCodec,
  parseAddedServer,
  parseHashedKeys,
  parseHashRingServers,
  parseHashRingSize,
  parseRemovedServer,
} from './hashingInput.ts'
import { createHashingScenario } from './hashingScenario.ts'
import { describeHashingChange, hashingHeadline } from './hashingText.ts'
import { solveHashingExercise } from './solveHashing.ts'

const QUESTIONS = { owners: 'Owners', add: 'Add a server', remove: 'Remove a server' } as const

/** Answers a consistent hashing exercise with the user's server positions and keys, and compares it with mod N. */
export function HashingExercisePage(props: LabPageProps) {
  const [exercise, update] = usePageState(props, hashingExerciseUrlCodec)
  const { size, servers, keys, question, added, removed } = exercise
  const answer = solveHashingExercise(exercise)
  return (
    <ExercisePage
      topic="Consistent hashing"
      question={describeHashingChange(answer)}
      headline={hashingHeadline(answer)}
      scenario={() => createHashingScenario(exercise, answer)}
      figure={<HashingRing size={size} answer={answer} />}
      fields={
        <>
          <ExerciseTextField
            label="Ring size"
            width={92}
            value={size}
            format={String}
            parse={(text) => parseHashRingSize(text, exercise)}
            onChange={(to) => update({ size: to })}
          />
          <ExerciseTextField
            label={`Servers and positions (0 to ${size - 1})`}
            width={290}
            value={servers}
            format={formatHashRingServers}
            parse={(text) => parseHashRingServers(text, size)}
            onChange={(to) => update({ servers: to })}
          />
          <ExerciseTextField
            label={`Hashes of the keys (up to ${HASHING_EXERCISE_LIMITS.keys})`}
            width={260}
            value={keys}
            format={(list) => list.map(formatHashedKey).join(', ')}
            parse={(text) => parseHashedKeys(text, size)}
            onChange={(to) => update({ keys: to })}
          />
          <ExerciseQuestionFields>
            <ExerciseChoiceField
              label="Question"
              options={QUESTIONS}
              value={question}
              onChange={(to) => update({ question: to })}
            />
            {question === 'add' && (
              <ExerciseTextField
                label="Server to add"
                width={150}
                value={added}
                format={formatAddedServer}
                parse={(text) => parseAddedServer(text, exercise)}
                onChange={(to) => update({ added: to })}
              />
            )}
            {question === 'remove' && (
              <ExerciseTextField
                label="Server to remove"
                width={150}
                value={removed}
                format={String}
                parse={(text) => parseRemovedServer(text, servers)}
                onChange={(to) => update({ removed: to })}
              />
            )}
          </ExerciseQuestionFields>
        </>
      }
    >
      <HashingTables answer={answer} />
    </ExercisePage>
  )
}
