import { type FormEvent, useState } from 'react'
import { adjustTotal } from '../../../assignments/decisions.ts'
import type { MarkedStudent } from '../../../assignments/markStudent.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { MAX_COMMENT_LENGTH } from '../../../loading/readDecisions.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import styles from './Decisions.module.css'
import { changeDecisions } from './gradingStore.ts'
import { parsePoints } from './parsePoints.ts'

/** Adds points to a student's total or subtracts them, for example for a late hand-in. */
export function AdjustmentFields({ student }: { student: MarkedStudent }) {
  const { adjustment } = student
  const [typed, setTyped] = useState<{ points: string; reason: string }>()
  const [error, setError] = useState('')
  const shown = typed ?? { points: String(adjustment?.points ?? ''), reason: adjustment?.reason ?? '' }
  const apply = (changed: MarkedStudent['adjustment']) => {
    changeDecisions((decisions) => adjustTotal(decisions, student, changed))
    setTyped(undefined)
    setError('')
  }
  const submit = (event: FormEvent) => {
    event.preventDefault()
    const [points, reason] = [parsePoints(shown.points), shown.reason.trim()]
    if (points === 0 || (adjustment && shown.points.trim() === '')) apply(undefined)
    else if (points === undefined) setError('Enter the points to add, such as 2 or −1.5.')
    else if (reason === '') setError('Enter a reason. The student reads it in the feedback.')
    else if (reason.length > MAX_COMMENT_LENGTH)
      setError(`Use at most ${formatWithSeparators(MAX_COMMENT_LENGTH)} characters.`)
    else apply({ points, reason })
  }
  const renderField = (name: keyof typeof shown, label: string, placeholder: string) => (
    <label>
      {label}
      <input
        type="text"
        autoComplete="off"
        placeholder={placeholder}
        value={shown[name]}
        onChange={({ target }) => setTyped({ ...shown, [name]: target.value })}
      />
    </label>
  )
  return (
    <form className={styles.adjustment} onSubmit={submit}>
      {renderField('points', 'Adjust by', 'e.g. −1')}
      {renderField('reason', 'Reason', 'e.g. One day late')}
      <Button type="submit" weight={typed ? 'solid' : 'plain'}>
        Adjust the total
      </Button>
      {adjustment && (
        <Button weight="quiet" onClick={() => apply(undefined)}>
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
