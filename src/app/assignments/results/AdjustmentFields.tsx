import { adjustTotal } from '../../../assignments/decisions.ts'
import type { MarkedStudent } from '../../../assignments/markStudent.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { MAX_COMMENT_LENGTH } from '../../../loading/readDecisions.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import styles from './Decisions.module.css'
import { changeDecisions } from './gradingStore.ts'
import { parsePoints } from './parsePoints.ts'
import { useTypedInput } from './typedInput.ts'

/** Adds points to a student's total or subtracts them, for example for a late hand-in. */
export function AdjustmentFields({ student }: { student: MarkedStudent }) {
  const { adjustment } = student
  const applied = { points: String(adjustment?.points ?? ''), reason: adjustment?.reason ?? '' }
  const apply = (changed: MarkedStudent['adjustment']) =>
    changeDecisions((decisions) => adjustTotal(decisions, student, changed))
  const applyTyped = (fields: typeof applied) => {
    const [points, reason] = [fields.points.trim() === '' ? 0 : parsePoints(fields.points), fields.reason.trim()]
    // Without points, a new reason would be lost.
    if (points === undefined || (points === 0 && reason !== '' && reason !== applied.reason))
      return 'Enter the points to add, such as 2 or −1.5.'
    if (points !== 0 && reason === '') return 'Enter a reason. The student reads it in the feedback.'
    if (reason.length > MAX_COMMENT_LENGTH) return `Use at most ${formatWithSeparators(MAX_COMMENT_LENGTH)} characters.`
    apply(points === 0 ? undefined : { points, reason })
    return undefined
  }
  const { typed, error, type, commit, discard } = useTypedInput(
    `adjustment ${student.key}`,
    `the adjustment for ${student.id}`,
    applyTyped,
  )
  const shown = typed ?? applied
  const renderField = (name: keyof typeof shown, label: string, placeholder: string) => (
    <label>
      {label}
      <input
        type="text"
        autoComplete="off"
        placeholder={placeholder}
        value={shown[name]}
        onChange={({ target }) => type({ ...shown, [name]: target.value })}
      />
    </label>
  )
  return (
    <form
      className={styles.adjustment}
      onSubmit={(event) => {
        event.preventDefault()
        commit()
      }}
      onBlur={({ currentTarget, relatedTarget }) => !currentTarget.contains(relatedTarget) && commit()}
    >
      {renderField('points', 'Adjust by', 'e.g. −1')}
      {renderField('reason', 'Reason', 'e.g. One day late')}
      <Button type="submit" weight={typed ? 'solid' : 'plain'}>
        Adjust the total
      </Button>
      {adjustment && (
        <Button
          weight="quiet"
          onClick={() => {
            discard()
            apply(undefined)
          }}
        >
          Remove the adjustment
        </Button>
      )}
      {error && (
        <p role="alert" className="error-text">
          {error}
        </p>
      )}
    </form>
  )
}
