import { useEffect, useRef } from 'react'
import type { Property } from '../../engine/checker/property.ts'
import styles from './ModelCheckButton.module.css'
import { useModelCheckStore } from './modelCheckStore.ts'

/** The property that the user checked last. When its result is closed, its button gets the keyboard focus again. */
let lastCheckedProperty: string | undefined

/** The "Can this break?" button beside an invariant. While the result is open, the same button closes it. */
export function ModelCheckButton({ property: { name, label } }: { property: Property }) {
  const isOpen = useModelCheckStore(({ target }) => target?.property === name)
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    if (lastCheckedProperty === name && document.activeElement === document.body) button.current?.focus()
  }, [name])
  const buttonLabel = isOpen ? 'Back to all invariants' : `Can this break? ${label}`
  return (
    <button
      ref={button}
      type="button"
      className={styles.row}
      aria-label={buttonLabel}
      aria-expanded={isOpen}
      title={isOpen ? buttonLabel : 'Starting from this step, search for events that would violate this invariant'}
      onClick={() => {
        lastCheckedProperty = name
        const { startCheck, close } = useModelCheckStore.getState()
        if (isOpen) close()
        else startCheck(name)
      }}
    >
      {isOpen ? 'Back' : 'Can this break?'}
    </button>
  )
}
