import { type ComponentProps, useId } from 'react'
import type { TypedInput } from './typedInput.ts'

interface CommittedInputProps extends Omit<ComponentProps<'input'>, 'value'> {
  /** The applied text. */
  value: string
  input: TypedInput<string>
}

/** Applies its text on Enter and when it loses the focus. A number is then never half typed. */
export function CommittedInput({ value, input, ...attributes }: CommittedInputProps) {
  const { typed, error, type, commit } = input
  const errorId = useId()
  return (
    <>
      <input
        type="text"
        autoComplete="off"
        {...attributes}
        value={typed ?? value}
        aria-invalid={error !== undefined}
        aria-describedby={error && errorId}
        onChange={({ target }) => type(target.value)}
        onBlur={commit}
        onKeyDown={({ key }) => key === 'Enter' && commit()}
      />
      {error && (
        <span id={errorId} role="alert" className="error-text">
          {error}
        </span>
      )}
    </>
  )
}
