import { type ReactNode, useState } from 'react'
import type { AnswerGroup } from '../../../assignments/answerGroups.ts'
import { roundScore } from '../../../assignments/markStudent.ts'
import { createArray } from '../../../engine/text/collections.ts'
import { quoteUserInput } from '../../../engine/text/parsedInput.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { MAX_COMMENT_LENGTH } from '../../../loading/readDecisions.ts'
import { isRepeatedClick } from '../../../ui/controls/doubleClickGuard.ts'
import { CommittedInput } from './CommittedInput.tsx'
import styles from './Decisions.module.css'
import { editAnswerDecision } from './editDecisions.ts'
import page from './GradingPage.module.css'
import { changeDecisions } from './gradingStore.ts'
import { parsePoints } from './parsePoints.ts'
import { useTypedInput } from './typedInput.ts'

const MAX_POINTS_WITH_ALL_BUTTONS = 4

const listOfferedPoints = (max: number): number[] =>
  Number.isInteger(max) && max <= MAX_POINTS_WITH_ALL_BUTTONS
    ? createArray(max + 1, (i) => i)
    : [0, roundScore(max / 2), max]

interface AnswerDecisionFieldsProps {
  group: AnswerGroup
  /** Tells screen readers which answer the fields belong to. */
  label: string
  /** The answer. */
  children: ReactNode
}

/** The points and the comment for all students who gave one answer. */
export function AnswerDecisionFields({ group, label, children }: AnswerDecisionFieldsProps) {
  const { grade, max } = group
  const [isCommenting, setIsCommenting] = useState(false)
  const points = grade.automatic && grade.score
  const offered = listOfferedPoints(max)
  const edit = (change: Parameters<typeof editAnswerDecision>[2]) =>
    changeDecisions((decisions) => editAnswerDecision(decisions, group, change))
  const otherPoints = points === undefined || offered.includes(points) ? '' : String(points)
  const commitPoints = (text: string) => {
    if (text === otherPoints) return undefined
    const typed = parsePoints(text)
    if (text.trim() !== '' && (typed === undefined || typed < 0 || typed > max))
      return `Enter a number from 0 to ${max}, with at most two decimals.`
    edit({ points: typed })
    return undefined
  }
  const commitComment = (text: string) => {
    if (text.length > MAX_COMMENT_LENGTH) return `Use at most ${formatWithSeparators(MAX_COMMENT_LENGTH)} characters.`
    edit({ comment: text.trim() })
    return undefined
  }
  const [field, answer] = [`${group.itemId} ${group.key}`, quoteUserInput(group.text)]
  const pointsInput = useTypedInput(`points ${field}`, `the points for the answer ${answer}`, commitPoints)
  const commentInput = useTypedInput(`comment ${field}`, `the comment on the answer ${answer}`, commitComment)
  const hasCommentField = isCommenting || (commentInput.typed ?? grade.comment) !== undefined
  return (
    <div className={styles.decision} role="group" aria-label={label}>
      <div className={styles.subject}>
        {children}
        {!hasCommentField && (
          <button type="button" className={page.link} onClick={() => setIsCommenting(true)}>
            Add a comment
          </button>
        )}
      </div>
      <div className={styles.points}>
        {offered.map((value) => (
          <button
            key={value}
            type="button"
            aria-pressed={value === points}
            aria-label={`${value} of ${max} points`}
            title={value === points ? 'Undo this decision' : undefined}
            onClick={({ nativeEvent }) => {
              pointsInput.discard()
              edit({ points: value === points && !isRepeatedClick(nativeEvent) ? undefined : value })
            }}
          >
            {value}
          </button>
        ))}
        <CommittedInput
          inputMode="decimal"
          aria-label="Other points"
          placeholder="Other"
          value={otherPoints}
          input={pointsInput}
        />
      </div>
      {hasCommentField && (
        <CommittedInput
          className={styles.comment}
          aria-label="Comment"
          placeholder="Comment for the feedback"
          autoFocus={isCommenting}
          value={grade.comment ?? ''}
          onFocus={() => setIsCommenting(true)}
          input={commentInput}
        />
      )}
    </div>
  )
}
