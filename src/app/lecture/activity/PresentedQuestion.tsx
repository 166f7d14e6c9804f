import { Check } from 'lucide-react'
import { stepThroughLecture } from '../lectureStore.ts'
import styles from './QuestionPanel.module.css'
import {
  formatChoiceLetter,
  getQuestionState,
  type LectureQuestion,
  POLL_PHASES,
  REVEAL_PHASE,
  recordVoteCount,
  useQuestionStates,
  type VoteCounts,
} from './questionState.ts'
import { VoteCountInput } from './VoteCountInput.tsx'

const INSTRUCTIONS = [
  'Decide on your own, then raise your hand.',
  'Convince a neighbor who chose differently.',
  'Raise your hand for your final choice.',
]

const countAllVotes = (counts: VoteCounts): number =>
  Object.values(counts).reduce<number>((sum, count = 0) => sum + count, 0)

/** A question in presenter mode. The histograms appear only with the answer, so that they do not sway the second vote. */
export function PresentedQuestion({ question }: { question: LectureQuestion }) {
  const { phase: stored, votes } = useQuestionStates((states) => getQuestionState(question, states))
  const phase = question.isAnswerScreen ? REVEAL_PHASE : stored
  const isRevealed = phase === REVEAL_PHASE
  const round = phase === 0 ? 0 : phase === 2 ? 1 : undefined
  const hasVotes = votes.some((counts) => countAllVotes(counts) > 0)
  return (
    <div className={styles.panel} data-phase={POLL_PHASES[phase]}>
      <ol className={styles.phases} aria-label="Phases" data-control>
        {POLL_PHASES.map((name, i) => (
          <li key={name} aria-current={i === phase ? 'step' : undefined}>
            {name}
          </li>
        ))}
      </ol>
      <ol className={styles.choices} aria-label="Choices">
        {question.choices.map(({ text, correct, explanation }, choice) => (
          <li key={choice} data-verdict={isRevealed ? (correct ? 'correct' : 'other') : undefined}>
            <div className={styles.row}>
              <span className={styles.tick}>{formatChoiceLetter(choice)}</span>
              <span className={styles.text}>{text}</span>
              {isRevealed && correct && <Check size={18} strokeWidth={2.6} role="img" aria-label="Correct" />}
              {round !== undefined && (
                <VoteCountInput
                  round={round}
                  choice={choice}
                  count={votes[round][choice]}
                  onChange={(entry) => recordVoteCount(question, entry)}
                  onStep={stepThroughLecture}
                />
              )}
            </div>
            {isRevealed && votes.map((counts, i) => <VoteBar key={i} round={i} counts={counts} choice={choice} />)}
            {isRevealed && correct && !hasVotes && <p className={styles.explanation}>{explanation}</p>}
          </li>
        ))}
      </ol>
      <p className={styles.instruction} role="status">
        {INSTRUCTIONS[phase]}
      </p>
    </div>
  )
}

function VoteBar({ round, counts, choice }: { round: number; counts: VoteCounts; choice: number }) {
  const [count, total] = [counts[choice] ?? 0, countAllVotes(counts)]
  if (total === 0) return null
  const share = `${Math.round((100 * count) / total)}%`
  return (
    <p className={styles.bar} data-round={round}>
      Vote {round + 1}
      <span>
        <i style={{ width: share }} />
      </span>
      {count} ({share})
    </p>
  )
}
