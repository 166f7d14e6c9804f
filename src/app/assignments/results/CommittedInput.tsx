import { type ComponentProps, useEffect, useEffectEvent, useId, useRef, useState } from 'react'
import { listenToWindow } from '../../../ui/dom/listenToWindow.ts'

interface CommittedInputProps extends Omit<ComponentProps<'input'>, 'value'> {
  value: string
  /** Returns the reason why the text is not accepted. */
  onCommit(text: string): string | undefined
}

/** Applies its text on Enter, when it loses the focus, and when it disappears. A number is then never half typed. */
export function CommittedInput({ value, onCommit, ...attributes }: CommittedInputProps) {
  const [typed, setTyped] = useState<string>()
  const [error, setError] = useState<string>()
  const errorId = useId()
  const isChanged = useRef(false)
  const [shownValue, setShownValue] = useState(value)
  // A button has replaced the refused text.
  if (shownValue !== value) {
    setShownValue(value)
    if (error) {
      setTyped(undefined)
      setError(undefined)
    }
  }
  const commit = () => {
    if (typed === undefined || !isChanged.current) return
    isChanged.current = false
    const refusal = typed === value ? undefined : onCommit(typed)
    setError(refusal)
    if (refusal === undefined) setTyped(undefined)
  }
  const commitLatest = useEffectEvent(commit)
  useEffect(() => {
    const stopListening = listenToWindow({
      beforeunload: (event) => {
        if (isChanged.current) event.preventDefault()
        commitLatest()
      },
    })
    return () => {
      stopListening()
      commitLatest()
    }
  }, [])
  return (
    <>
      <input
        type="text"
        autoComplete="off"
        {...attributes}
        value={typed ?? value}
        aria-invalid={error !== undefined}
        aria-describedby={error && errorId}
        onChange={({ target }) => {
          isChanged.current = true
          setTyped(target.value)
        }}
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
