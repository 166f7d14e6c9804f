import { useEffect, useRef } from 'react'
import type { Property } from '../../engine/explore/property.ts'
import { useModelCheckStore } from '../../store/explore/canBreak.ts'
import styles from './AskButton.module.css'

/** Closing the result returns the focus to the button of this property. */
let lastAsked: string | undefined

/** The "Can this break?" button beside an invariant. While the result is open, the same button closes it. */
export function AskButton({ property: { name, label } }: { property: Property }) {
  const isAsked = useModelCheckStore(({ target }) => target?.property === name)
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    if (lastAsked === name && document.activeElement === document.body) button.current?.focus()
  }, [name])
  const words = isAsked ? 'Back to all invariants' : `Can this break? ${label}`
  return (
    <button
      ref={button}
      type="button"
      className={styles.row}
      aria-label={words}
      aria-expanded={isAsked}
      title={isAsked ? words : 'Starting from this step, search for events that would violate this invariant'}
      onClick={() => {
        lastAsked = name
        const { startCheck, close } = useModelCheckStore.getState()
        if (isAsked) close()
        else startCheck(name)
      }}
    >
      {isAsked ? 'Back' : 'Can this break?'}
    </button>
  )
}
