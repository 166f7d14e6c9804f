import { ChevronLeft, ChevronRight } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { Button } from '../../../../ui/controls/Button.tsx'
import { usePagePlayback } from '../../../../ui/page/usePagePlayback.ts'
import styles from './DirectoryPageStepBar.module.css'

interface DirectoryStepBarProps {
  label: string
  /** Each step has a short visible label and a longer label for screen readers. */
  steps: readonly { readonly text: string; readonly description: string }[]
  current: number
  onGo(step: number): void
}

/**
 * Shows the steps of a section in a row, with back and forward buttons, and handles the keyboard shortcuts for
 * stepping.
 */
export function DirectoryPageStepBar({ label, steps, current, onGo }: DirectoryStepBarProps) {
  const { moves } = usePagePlayback({ now: current, last: steps.length - 1, onGo })
  const row = useRef<HTMLOListElement>(null)
  useEffect(() => {
    const chip = row.current?.children[current] as HTMLElement | undefined
    if (row.current && chip) row.current.scrollLeft = chip.offsetLeft - row.current.clientWidth / 2
  }, [current])
  return (
    <div className={styles.steps} role="group" aria-label={label}>
      <Button aria-label="Step back" title="Step back (←)" disabled={!moves.back} onClick={moves.back}>
        <ChevronLeft size={20} />
      </Button>
      <ol ref={row} className={styles.row}>
        {steps.map(({ text, description }, i) => (
          <li key={i}>
            <button
              type="button"
              aria-label={description}
              aria-current={i === current ? 'step' : undefined}
              className={i > current ? styles.future : ''}
              onClick={() => onGo(i)}
            >
              {text}
            </button>
          </li>
        ))}
      </ol>
      <Button aria-label="Step forward" title="Step forward (→)" disabled={!moves.forward} onClick={moves.forward}>
        <ChevronRight size={20} />
      </Button>
    </div>
  )
}
