import type { HashingExercise } from '../../../../page-models/chord/hashing-exercise/hashingInput.ts'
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
} from '../../../../page-models/chord/hashing-exercise/hashingInput.ts'
import { solveHashingExercise } from '../../../../page-models/chord/hashing-exercise/solveHashing.ts'
import { formatProblemExercisePath } from '../../../../problems/exercisePath.ts'
import { drawHashingExercise } from '../../../../problems/hashing/hashingFigure.ts'
import { createHashingExerciseScenario } from '../../../../problems/hashing/hashingScenario.ts'
import {
  describeAddedOrRemovedServer,
  describeHashingExerciseAnswer,
} from '../../../../problems/hashing/hashingText.ts'
import {
  ExerciseChoiceField,
  ExerciseQuestionFields,
  ExerciseTextField,
} from '../../../../ui/exercise/ExerciseFields.tsx'
import { ExercisePage } from '../../../../ui/exercise/ExercisePage.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import type { LabPageProps } from '../../../lab.ts'
import { ProblemFigureView } from '../../../ProblemFigureView.tsx'
import { HashingExerciseTables } from './HashingExerciseTables.tsx'

const QUESTIONS = { owners: 'Owners', add: 'Add a server', remove: 'Remove a server' } as const

/** Answers a consistent hashing exercise with the user's server positions and keys, and compares it with mod N. */
export function HashingExercisePage(props: LabPageProps) {
  const [exercise, update] = usePageState(props, hashingExerciseUrlCodec)
  const { size, servers, question } = exercise
  const bind = <Name extends keyof HashingExercise>(name: Name) => ({
    value: exercise[name],
    onChange: (value: HashingExercise[Name]) => update({ [name]: value }),
  })
  const answer = solveHashingExercise(exercise)
  const { change } = answer
  const scenario = createHashingExerciseScenario(exercise, answer)
  const tryFirstPath = formatProblemExercisePath('consistent-hashing', {
    size,
    servers: formatHashRingServers(servers),
    keys: exercise.keys.map(formatHashedKey),
    added: change?.kind === 'add' ? formatAddedServer(change.server) : '',
    removed: change?.kind === 'remove' ? change.server.name : '',
    try: 1,
  })
  return (
    <ExercisePage
      question={['Consistent hashing', describeAddedOrRemovedServer(answer)].filter(Boolean).join(' · ')}
      headline={describeHashingExerciseAnswer(answer)}
      note={!scenario && 'This exercise has no run, because Chord needs whole numbers and a ring size of at most 2³².'}
      scenario={scenario && (() => scenario)}
      tryFirstPath={tryFirstPath}
      givenFigure={<ProblemFigureView figure={drawHashingExercise(size, { ...answer, rows: [], movedOnRing: [] })} />}
      figure={<ProblemFigureView figure={drawHashingExercise(size, answer)} />}
      fields={
        <>
          <ExerciseTextField
            label="Ring size"
            width={size < 1e7 ? 92 : 150}
            format={String}
            parse={(text) => parseHashRingSize(text, exercise)}
            {...bind('size')}
          />
          <ExerciseTextField
            label={`Servers and positions (0 to ${size - 1})`}
            width={290}
            format={formatHashRingServers}
            parse={(text) => parseHashRingServers(text, size)}
            {...bind('servers')}
          />
          <ExerciseTextField
            label={`Hashes of the keys (up to ${HASHING_EXERCISE_LIMITS.keys})`}
            width={260}
            format={(list) => list.map(formatHashedKey).join(', ')}
            parse={(text) => parseHashedKeys(text, size)}
            {...bind('keys')}
          />
          <ExerciseQuestionFields>
            <ExerciseChoiceField label="Question" options={QUESTIONS} {...bind('question')} />
            {question === 'add' && (
              <ExerciseTextField
                label="Server to add"
                width={150}
                format={formatAddedServer}
                parse={(text) => parseAddedServer(text, exercise)}
                {...bind('added')}
              />
            )}
            {question === 'remove' && (
              <ExerciseTextField
                label="Server to remove"
                width={150}
                format={String}
                parse={(text) => parseRemovedServer(text, servers)}
                {...bind('removed')}
              />
            )}
          </ExerciseQuestionFields>
        </>
      }
    >
      <HashingExerciseTables answer={answer} />
    </ExercisePage>
  )
}
