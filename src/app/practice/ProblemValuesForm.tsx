import type { ReactElement } from 'react'
import type { ExerciseDefinition, ProblemFieldTexts } from '../../problems/definition.ts'
import { ExerciseChoiceField, ExerciseTextField } from '../../ui/exercise/ExerciseFields.tsx'
import styles from './PracticePage.module.css'

interface Props {
  readonly definition: ExerciseDefinition
  readonly texts: ProblemFieldTexts
  /** The reason why the values have no solution, and the field that it is about. */
  readonly failure: { readonly error?: string; readonly field?: string }
  onChange(name: string, text: string): void
}

/** The fields in which the user types the given values of a problem. */
export function ProblemValuesForm({ definition, texts, failure: { error, field }, onChange }: Props): ReactElement {
  const bind = (name: string) => ({ value: texts[name] ?? '', onChange: (text: string) => onChange(name, text) })
  return (
    <>
      <form className={styles.values} aria-label="Exercise" onSubmit={(event) => event.preventDefault()}>
        {Object.entries(definition.fields).map(([name, { options, label, width, lines, isHidden }]) =>
          isHidden?.(texts) ? null : options ? (
            <ExerciseChoiceField key={name} label={label} options={options} {...bind(name)} />
          ) : (
            <ExerciseTextField
              key={name}
              label={label}
              width={width}
              lines={lines}
              format={String}
              parse={(value) => ({ ok: true, value })}
              conflict={name === field ? error : undefined}
              {...bind(name)}
            />
          ),
        )}
        {definition.help && <p>{definition.help}</p>}
      </form>
      {error !== undefined && (
        <p role="alert">
          {field && !definition.fields[field]?.options ? 'Correct the marked field to see the answer.' : error}
        </p>
      )}
    </>
  )
}
