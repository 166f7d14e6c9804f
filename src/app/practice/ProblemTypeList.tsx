import { ChevronDown, ClipboardList, Pencil } from 'lucide-react'
import { useId, useState } from 'react'
import { distinctItems } from '../../engine/text/collections.ts'
import type { ExerciseType } from '../../problems/definition.ts'
import { MOCK_EXAM_PATH } from '../../problems/mockExam.ts'
import { formatOwnValuesPath } from '../../problems/ownValuesPages.ts'
import { PROBLEM_TYPES } from '../../problems/problemTypes.ts'
import { Button } from '../../ui/controls/Button.tsx'
import styles from './ProblemTypeList.module.css'
import { countCorrectResults, findProblemTypeProgress } from './practiceProgress.ts'
import { resetPracticeProgress, usePracticeProgress } from './practiceStore.ts'

/**
 * The problem types by topic, each with the score of its latest set. On a narrow screen, the list is collapsed until
 * the user opens it.
 */
export function ProblemTypeList({ current, isExam }: { current: ExerciseType | undefined; isExam: boolean }) {
  const [isOpen, setOpen] = useState(false)
  const listId = useId()
  const topics = distinctItems(PROBLEM_TYPES.map(({ topic }) => topic))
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
          <a href={`#${formatOwnValuesPath(current.id)}`} className={styles.exam}>
            Own values
            <Pencil size={16} />
          </a>
        )}
        {topics.map((topic, index) => (
          <div key={topic}>
            <p id={`${listId}-${index}`} className={styles.topic}>
              {topic}
            </p>
            <ul aria-labelledby={`${listId}-${index}`}>
              {PROBLEM_TYPES.filter((type) => type.topic === topic).map((type) => (
                <ProblemTypeLink
                  key={type.id}
                  type={type}
                  isCurrent={type === current}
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

function ProblemTypeLink({ type, isCurrent, onFollow }: { type: ExerciseType; isCurrent: boolean; onFollow(): void }) {
  const { seed, results = [] } = usePracticeProgress((progress) => findProblemTypeProgress(progress, type.id)) ?? {}
  return (
    <li>
      <a
        href={`#/practice/${type.id}${seed === undefined ? '' : `/${seed}`}`}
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
