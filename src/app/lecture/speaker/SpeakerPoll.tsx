import { useState } from 'react'
import { formatChoiceLetter } from '../../../engine/lecture/lectureKeyStep.ts'
import { TextWithFormulas } from '../../../ui/formula/TextWithFormulas.tsx'
import { PollPhaseButtons } from '../activity/PollControls.tsx'
import { getQuestionState, type LectureQuestion, REVEAL_PHASE, type VoteCountEntry } from '../activity/questionState.ts'
import { VoteCountInput } from '../activity/VoteCountInput.tsx'
import styles from './SpeakerView.module.css'
import type { PresentationConnection } from './usePresentationConnection.ts'

/** The phases of a question, and fields for both votes. The audience sees the counts only with the answer. */
export function SpeakerPoll({
  question,
  connection,
}: {
  question: LectureQuestion
  connection: PresentationConnection
}) {
  const { phase, votes } = getQuestionState(question, connection.shown?.questions ?? {})
  // The presentation window confirms a count only after a delay, and the next digit must not be lost meanwhile.
  const [typed, setTyped] = useState<VoteCountEntry>()
  const onChange = (entry: VoteCountEntry) => {
    setTyped(entry)
    connection.sendVotes(entry)
  }
  return (
    <section className={styles.poll} aria-label="Votes" onBlur={() => setTyped(undefined)}>
      <PollPhaseButtons phase={question.isAnswerScreen ? REVEAL_PHASE : phase} onSelect={connection.startPollPhase} />
      {!question.entry && (
        <>
          <span>Vote 1</span>
          <span>Vote 2</span>
        </>
      )}
      {question.choices.map(({ text }, choice) => (
        <div key={choice}>
          <p>
            <b>{formatChoiceLetter(choice)}</b> <TextWithFormulas text={text} />
          </p>
          {([0, 1] as const).map((round) => (
            <VoteCountInput
              key={round}
              round={round}
              choice={choice}
              count={typed?.round === round && typed.choice === choice ? typed.count : votes[round][choice]}
              onChange={onChange}
              onStep={(direction) => connection.run(direction > 0 ? 'forward' : 'back')}
            />
          ))}
        </div>
      ))}
    </section>
  )
}
