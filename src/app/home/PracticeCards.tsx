import { ArrowRight } from 'lucide-react'
import { Button } from '../../ui/controls/Button.tsx'
import { countCorrectResults, type PracticeProgress } from '../practice/practiceProgress.ts'
import { chooseNewProblemSeed } from '../practice/practiceStore.ts'
import { formatProblemPath } from '../practice/problemSeeds.ts'
import styles from './HomeCards.module.css'
import { computePracticeScores } from './practiceScores.ts'

function openNewProblem(type: string): void {
  location.hash = formatProblemPath(type, chooseNewProblemSeed(type))
}

/** The problem to try next, and the scores of all topics. */
export function PracticeCards({ progress }: { progress: PracticeProgress }) {
  const { topics, weakest, next } = computePracticeScores(progress)
  return (
    <>
      {next && (
        <div className={`${styles.card} ${styles.body} ${styles.suggestion}`} data-suggested-problem={next.id}>
          <small>{weakest ? 'Your weakest topic' : 'Suggested problem'}</small>
          <h3>
            {next.topic}: {next.title}
          </h3>
          <p>
            {weakest && `You solved ${countCorrectResults(next.results)} of ${next.results.length} in your last set. `}
            Each problem shows its worked solution.
          </p>
          <Button onClick={() => openNewProblem(next.id)}>
            Solve a new problem
            <ArrowRight size={15} />
          </Button>
        </div>
      )}
      <div className={`${styles.card} ${styles.scores}`}>
        {topics.map(({ title, weakestType, results }) => (
          <a key={title} href={`#/practice/${weakestType?.id}`} data-weakest={title === weakest?.topic}>
            {title}
            <span>
              {results.map((_, i) => (
                <i key={i} data-filled={i < countCorrectResults(results)} />
              ))}
            </span>
            <small>{results.length > 0 ? `${countCorrectResults(results)} of ${results.length}` : 'Not tried'}</small>
          </a>
        ))}
        <a className={styles.more} href="#/practice" data-activity="practice">
          All problems
          <ArrowRight size={15} />
        </a>
      </div>
    </>
  )
}
