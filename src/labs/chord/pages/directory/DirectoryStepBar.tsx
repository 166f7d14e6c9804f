import { ChevronLeft, ChevronRight } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { Button } from '../../../../ui/controls/Button.tsx'
import styles from './DirectoryStepBar.module.css'

/** Shows the steps of a section in a row, with back and forward buttons. */
export function DirectoryStepBar({
  label,
  steps,
  current,
  onGo,
}: {
  label: string
  /** Each step has a short visible label and a longer label for screen readers. */
  steps: readonly { readonly text: string; readonly words: string }[]
  current: number
  onGo(step: number): void
}) {
  const row = useRef<HTMLOListElement>(null)
  useEffect(() => {
    const chip = row.current?.children[current] as HTMLElement | undefined
    if (row.current && chip) row.current.scrollLeft = chip.offsetLeft - row.current.clientWidth / 2
  }, [current])
  return (
    <div className={styles.steps} role="group" aria-label={label}>
      <Button aria-label="Step back" title="Step back (←)" disabled={current === 0} onClick={() => onGo(current - 1)}>
        <ChevronLeft size={20} aria-hidden="true" />
      </Button>
      <ol ref={row} className={styles.row}>
        {steps.map(({ text, words }, i) => (
          <li key={i}>
            <button
              type="button"
              aria-label={words}
              aria-current={i === current ? 'step' : undefined}
              className={i > current ? styles.future : ''}
              onClick={() => onGo(i)}
            >
              {text}
            </button>
          </li>
        ))}
      </ol>
      <Button
        aria-label="Step forward"
        title="Step forward (→)"
        disabled={current === steps.length - 1}
        onClick={() => onGo(current + 1)}
      >
        <ChevronRight size={20} aria-hidden="true" />
      </Button>
    </div>
  )
}
