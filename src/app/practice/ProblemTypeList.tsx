import { ChevronDown, ClipboardList } from 'lucide-react'
import { useId, useState } from 'react'
import { distinctItems } from '../../engine/text/collections.ts'
import type { ExerciseType } from '../../problems/definition.ts'
import { formatProblemExercisePath } from '../../problems/exercisePath.ts'
import { EXERCISE_TYPES } from '../../problems/exerciseTypes.ts'
import { MOCK_EXAM_PATH } from '../../problems/mockExam.ts'
import { PROBLEM_TYPES } from '../../problems/problemTypes.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { SegmentedControl } from '../../ui/controls/SegmentedControl.tsx'
import { navigateToPath } from '../routing/openPath.ts'
import styles from './ProblemTypeList.module.css'
import { countCorrectResults, findProblemTypeProgress } from './practiceProgress.ts'
import { resetPracticeProgress, usePracticeProgress } from './practiceStore.ts'

/**
 * The problem types by topic, each with the score of its latest set. On a narrow screen, the list is collapsed until
 * the user opens it.
 */
export function ProblemTypeList({
  current,
  isExam,
  isExercise,
}: {
  current: ExerciseType | undefined
  isExam: boolean
  isExercise: boolean
}) {
  const [isOpen, setOpen] = useState(false)
  const listId = useId()
  const types = isExercise ? EXERCISE_TYPES : PROBLEM_TYPES
  const topics = distinctItems(types.map(({ topic }) => topic))
  return (
    <nav className={styles.side} aria-label="Problem types">
      <Button className={styles.toggle} aria-expanded={isOpen} aria-controls={listId} onClick={() => setOpen(!isOpen)}>
        {current ? `Problem type: ${current.title}` : 'Choose a problem type'}
        <ChevronDown size={16} />
      </Button>
      <div id={listId} className={styles.list} data-open={isOpen}>
        <a
          href={`#${MOCK_EXAM_PATH}`}
          className={styles.exam}
          aria-current={isExam ? 'page' : undefined}
          onClick={() => setOpen(false)}
        >
          Mock exam
          <ClipboardList size={16} />
        </a>
        {current && (
          <SegmentedControl
            label="Values"
            options={{ seed: 'Generated', own: 'Own values' }}
            value={isExercise ? 'own' : 'seed'}
            onChange={(values) => {
              setOpen(false)
              navigateToPath(
                values === 'own'
                  ? formatProblemExercisePath(current.id)
                  : `/practice/${current.load ? current.id : ''}`,
              )
            }}
          />
        )}
        {topics.map((topic, index) => (
          <div key={topic}>
            <p id={`${listId}-${index}`} className={styles.topic}>
              {topic}
            </p>
            <ul aria-labelledby={`${listId}-${index}`}>
              {types
                .filter((type) => type.topic === topic)
                .map((type) => (
                  <ProblemTypeLink
                    key={type.id}
                    type={type}
                    isCurrent={type === current}
                    isExercise={isExercise}
                    onFollow={() => setOpen(false)}
                  />
                ))}
            </ul>
          </div>
        ))}
        <div className={styles.footer}>
          <Button weight="quiet" onClick={resetPracticeProgress}>
            Reset progress
          </Button>
        </div>
      </div>
    </nav>
  )
}

function ProblemTypeLink({
  type,
  isCurrent,
  isExercise,
  onFollow,
}: {
  type: ExerciseType
  isCurrent: boolean
  isExercise: boolean
  onFollow(): void
}) {
  const { seed, results = [] } = usePracticeProgress((progress) => findProblemTypeProgress(progress, type.id)) ?? {}
  return (
    <li>
      <a
        href={
          isExercise
            ? `#${formatProblemExercisePath(type.id)}`
            : `#/practice/${type.id}${seed === undefined ? '' : `/${seed}`}`
        }
        aria-current={isCurrent ? 'page' : undefined}
        data-problem-type={type.id}
        onClick={onFollow}
      >
        {type.title}
        {results.length > 0 && (
          <small>
            {countCorrectResults(results)} of {results.length}
            <span className="visually-hidden"> correct</span>
          </small>
        )}
      </a>
    </li>
  )
}
