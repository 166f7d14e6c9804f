import type { KeyboardEvent } from 'react'
import { formatChoiceLetter } from '../../../engine/lecture/lectureKeyStep.ts'
import styles from './QuestionPanel.module.css'
import type { VoteCountEntry } from './questionState.ts'

interface VoteCountInputProps extends VoteCountEntry {
  onChange(entry: VoteCountEntry): void
  /** Called for the keys of a presentation remote, which a text field would otherwise swallow. */
  onStep(direction: -1 | 1): void
}

/** A field for the number of raised hands. Enter moves to the next choice of the same vote. */
export function VoteCountInput({ round, choice, count, onChange, onStep }: VoteCountInputProps) {
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    const { key, currentTarget } = event
    // At the end of the number, → cannot move the caret, so it steps as it does everywhere else.
    const isPastEnd = key === 'ArrowRight' && currentTarget.selectionEnd === currentTarget.value.length
    if (!isPastEnd && !['Enter', 'PageDown', 'PageUp', 'Escape'].includes(key)) return
    event.preventDefault()
    currentTarget.blur()
    // Esc gives the keys back to the presentation.
    if (key === 'Escape') return
    if (key !== 'Enter') onStep(key === 'PageUp' ? -1 : 1)
    else document.querySelector<HTMLElement>(`[data-votes="${round}/${choice + 1}"]`)?.focus()
  }
  return (
    <input
      className={styles.count}
      inputMode="numeric"
      maxLength={4}
      placeholder="Hands"
      aria-label={`Hands for ${formatChoiceLetter(choice)} in the ${round === 0 ? 'first' : 'second'} vote`}
      data-votes={`${round}/${choice}`}
      data-control
      value={count ?? ''}
      onChange={({ target: { value } }) =>
        /^\d*$/.test(value) && onChange({ round, choice, count: value === '' ? undefined : Number(value) })
      }
      // A new count replaces the old one.
      onFocus={({ target }) => target.select()}
      onKeyDown={onKeyDown}
    />
  )
}
