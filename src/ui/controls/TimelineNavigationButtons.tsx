import { ChevronLeft, ChevronRight, SkipBack, SkipForward, StepBack, StepForward } from 'lucide-react'
import type { ReactNode } from 'react'
import type { PageNavigationHandlers } from '../../store/player/pageStepHandlers.ts'
import { Button } from './Button.tsx'
import styles from './TimelineNavigationButtons.module.css'

const BACKWARD_BUTTONS = [
  { move: 'toStart', label: 'Go to start', key: 'Home', Icon: SkipBack },
  { move: 'previousMilestone', label: 'Previous', key: '[', Icon: StepBack },
  { move: 'back', label: 'Step back', key: '←', Icon: ChevronLeft },
] as const
const FORWARD_BUTTONS = [
  { move: 'forward', label: 'Step forward', key: '→', Icon: ChevronRight },
  { move: 'nextMilestone', label: 'Next', key: ']', Icon: StepForward },
  { move: 'toEnd', label: 'Go to end', key: 'End', Icon: SkipForward },
] as const

interface TimelineNavigationButtonsProps {
  moves: PageNavigationHandlers
  /** The noun for a milestone in the "Previous" and "Next" labels, such as `action`. */
  milestone: string
  /** The content between the backward and the forward buttons. */
  children?: ReactNode
}

/** The timeline navigation buttons of a page that does not show a run. */
export function TimelineNavigationButtons({ moves, milestone, children }: TimelineNavigationButtonsProps) {
  const button = ({ move, label, key, Icon }: (typeof BACKWARD_BUTTONS | typeof FORWARD_BUTTONS)[number]) => {
    const isJump = move === 'toStart' || move === 'toEnd'
    const fullLabel = move.endsWith('Milestone') ? `${label} ${milestone}` : label
    return (
      <Button
        key={move}
        className={`${styles.button} ${isJump ? styles.jump : ''}`}
        weight={move === 'back' || move === 'forward' ? 'plain' : 'quiet'}
        aria-label={fullLabel}
        title={`${fullLabel} (${key})`}
        disabled={moves[move] === undefined}
        onClick={() => moves[move]?.()}
      >
        <Icon size={19} />
      </Button>
    )
  }
  return (
    <div className={styles.buttons} role="group" aria-label="Playback">
      {BACKWARD_BUTTONS.map(button)}
      {children}
      {FORWARD_BUTTONS.map(button)}
    </div>
  )
}
