import { Check, Undo2 } from 'lucide-react'
import type { ReactNode } from 'react'
import { create } from 'zustand'
import type { TaskGoalVerdict } from '../../engine/lecture/task.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { createFitContentRef } from '../../ui/dom/fitContent.ts'
import { TextWithFormulas } from '../../ui/formula/TextWithFormulas.tsx'
import styles from './TaskPanel.module.css'

/** The number of hints revealed, by the text of the task. The counts persist when the student opens another run. */
const useRevealedHints = create<Readonly<Record<string, number>>>()(() => ({}))

const fitTask = createFitContentRef(['no-heading', 'no-instruction', 'one-reason'])

interface TaskPanelProps {
  /** The task, in one sentence. */
  readonly task: string
  /** Shows the task as the heading. A lecture shows it above the figure instead. */
  readonly showsTask?: boolean
  readonly goals: readonly TaskGoalVerdict[]
  /** The result of a finished attempt. */
  readonly outcome: string | undefined
  /** Whether the student should continue this attempt instead of starting again. */
  readonly isOnTrack?: boolean
  readonly hints?: readonly string[]
  readonly hasAttempted: boolean
  /** The sliders and switches. They come first, so that no text can move them under the pointer. */
  readonly controls?: ReactNode
  /** The instruction, directly below the goals. */
  readonly how?: ReactNode
  /** A code editor, just above the buttons. */
  readonly editor?: ReactNode
  readonly children?: ReactNode
  /** Undefined while there is nothing to reset. */
  readonly onTryAgain: (() => void) | undefined
  readonly onShowSolution: (() => void) | undefined
}

/** The goals of a task or challenge, which the simulation ticks. Its buttons never scroll out of view. */
export function TaskPanel(props: TaskPanelProps) {
  const { task, showsTask, goals, outcome, hints = [], hasAttempted, how, children, onTryAgain, onShowSolution } = props
  const hintCount = useRevealedHints((counts) => counts[task] ?? 0)
  const metCount = goals.filter(({ met }) => met).length
  const isSolved = metCount === goals.length
  return (
    <div className={styles.panel}>
      <div ref={fitTask} className={styles.body} tabIndex={-1}>
        {showsTask && <h2 className={styles.task}>{task}</h2>}
        <div className={styles.controls} data-control>
          {props.controls}
        </div>
        <p className={styles.head}>
          <b>Task</b> {metCount} of {formatCount(goals.length, 'goal')}
        </p>
        <div aria-live="polite">
          <ul className={styles.goals} aria-label="Goals">
            {goals.map(({ says, met, reason }) => (
              <li key={says} data-met={met}>
                <span className={styles.tick} role="img" aria-label={met ? 'Met:' : 'Not met:'}>
                  {met && <Check size={14} strokeWidth={2.6} />}
                </span>
                <TextWithFormulas text={says} />
                {!met && reason && (
                  <p className={styles.prose}>
                    <TextWithFormulas text={reason} />
                  </p>
                )}
              </li>
            ))}
          </ul>
        </div>
        {how && !isSolved && (
          <div className={styles.how} data-control data-instruction>
            {how}
          </div>
        )}
        <p className={`${styles.prose} ${styles.outcome}`} role="status" data-solved={isSolved}>
          <TextWithFormulas text={outcome} />
        </p>
        <div aria-live="polite">
          {hintCount > 0 && !isSolved && (
            <div className={styles.part} key={hintCount} ref={scrollIntoView}>
              <h3>
                Hint {hintCount} of {hints.length}
              </h3>
              <p className={styles.prose}>
                <TextWithFormulas text={hints[hintCount - 1]} />
              </p>
            </div>
          )}
        </div>
        {children && <div className={styles.part}>{children}</div>}
      </div>
      {props.editor && (
        <div className={styles.editor} data-control>
          {props.editor}
        </div>
      )}
      <div className={styles.buttons} data-control>
        {/* A disabled button would lose the keyboard focus at the moment it is pressed. */}
        <Button
          weight={outcome && !isSolved && !props.isOnTrack ? 'solid' : 'plain'}
          aria-disabled={!onTryAgain}
          onClick={onTryAgain}
        >
          <Undo2 size={15} />
          Try again
        </Button>
        {hints.length > 0 && (
          <Button
            aria-disabled={isSolved}
            onClick={() => useRevealedHints.setState({ [task]: (hintCount % hints.length) + 1 })}
          >
            {hintCount > 0 && hints.length > 1 ? 'Next hint' : 'Hint'}
          </Button>
        )}
        {onShowSolution && (hasAttempted || hintCount >= hints.length) && (
          <Button weight="quiet" onClick={onShowSolution}>
            Show a solution
          </Button>
        )}
      </div>
    </div>
  )
}

function scrollIntoView(hint: HTMLElement | null): void {
  hint?.scrollIntoView({ block: 'nearest' })
}
