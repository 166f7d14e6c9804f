import { type ReactElement, useId } from 'react'
import { withoutItem } from '../../../engine/text/collections.ts'
import type { SolvedProblem } from '../../../problems/definition.ts'
import { formatPartValue } from '../../../problems/marking.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { ProblemText } from '../ProblemText.tsx'
import styles from './OwnProblem.module.css'
import { listAskedParts, type TaskChoices } from './ownProblemDraft.ts'

interface Props {
  readonly problem: SolvedProblem
  readonly choices: TaskChoices
  onChange(choices: TaskChoices): void
}

/** Lets the teacher reword the task and choose its parts. Each part shows its correct answer. */
export function OwnProblemTaskFields({ problem, choices, onChange }: Props): ReactElement {
  const id = useId()
  const asked = listAskedParts(problem, choices)
  const ask = (parts: readonly number[]) =>
    onChange({ ...choices, parts: parts.length === problem.parts.length ? undefined : parts })
  return (
    <>
      <div className={styles.field}>
        <label htmlFor={id}>Task</label>
        <textarea
          id={id}
          rows={2}
          value={choices.wording ?? problem.headline}
          placeholder={problem.headline}
          onChange={({ target }) => onChange({ ...choices, wording: target.value })}
        />
      </div>
      <fieldset className={styles.parts}>
        <legend>Parts to ask, with their answers</legend>
        {problem.parts.map((part, i) => (
          <div key={i}>
            <label className={styles.check}>
              <input
                type="checkbox"
                checked={asked.includes(i + 1)}
                onChange={({ target }) => ask(target.checked ? [...asked, i + 1] : withoutItem(asked, i + 1))}
              />
              <span>
                <ProblemText text={part.label} />: <b>{formatPartValue(part)}</b>
              </span>
            </label>
            {problem.parts.length > 1 && (
              <Button weight="quiet" aria-label={`Only this: ${part.label}`} onClick={() => ask([i + 1])}>
                Only this
              </Button>
            )}
          </div>
        ))}
      </fieldset>
    </>
  )
}
