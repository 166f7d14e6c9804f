import { ChevronLeft, ChevronRight, SkipBack, SkipForward, StepBack, StepForward } from 'lucide-react'
import type { ReactNode } from 'react'
import type { PageStepHandlers, TimelineMove } from '../store/pageSteps.ts'
import { Button } from './Button.tsx'
import styles from './StepButtons.module.css'

const BEFORE = [
  { move: 'toStart', label: 'Go to start', key: 'Home', Icon: SkipBack },
  { move: 'previousMilestone', label: 'Previous', key: '[', Icon: StepBack },
  { move: 'back', label: 'Step back', key: '←', Icon: ChevronLeft },
] as const
const AFTER = [
  { move: 'forward', label: 'Step forward', key: '→', Icon: ChevronRight },
  { move: 'nextMilestone', label: 'Next', key: ']', Icon: StepForward },
  { move: 'toEnd', label: 'Go to end', key: 'End', Icon: SkipForward },
] as const

/** The timeline navigation buttons of a page that does not show a run. */
export function StepButtons({
  moves,
  milestone,
  children,
}: {
  moves: PageStepHandlers
  /** The noun for a milestone in the "Previous" and "Next" labels, such as `action`. */
  milestone: string
  /** The content between the backward and the forward buttons. */
  children?: ReactNode
}) {
  const button = ({ move, label, key, Icon }: (typeof BEFORE | typeof AFTER)[number]) => {
    const isJump = (['toStart', 'toEnd'] as TimelineMove[]).includes(move)
    const words = move.endsWith('Milestone') ? `${label} ${milestone}` : label
    return (
      <Button
        key={move}
        className={`${styles.button} ${isJump ? styles.jump : ''}`}
        weight={move === 'back' || move === 'forward' ? 'plain' : 'quiet'}
        aria-label={words}
        title={`${words} (${key})`}
        disabled={moves[move] === undefined}
        onClick={() => moves[move]?.()}
      >
        <Icon size={19} aria-hidden="true" />
      </Button>
    )
  }
  return (
    <div className={styles.buttons} role="group" aria-label="Playback">
      {BEFORE.map(button)}
      {children}
      {AFTER.map(button)}
    </div>
  )
}
