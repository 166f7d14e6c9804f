import type { ReactNode } from 'react'
import type { BuilderRules } from '../../scene/builder/builderRules.ts'
import { startClockAt } from '../../store/clock/clock.ts'
import { stepThroughRun } from '../../store/clock/stepThrough.ts'
import { getCachedBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { stopPlayback } from '../../store/player/player.ts'
import { builtInScenarioNameOf } from '../../store/session/openRun.ts'
import { mainSession, useLoadedRun, useSession } from '../../store/session/session.ts'
import { entryToUndo } from '../../store/session/undoHistory.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { undoLastAction } from '../../ui/timeline/controls/undoRedo.ts'
import { RecordingProgress } from '../../ui/timeline/RecordingProgress.tsx'
import styles from './Build.module.css'
import { ClockControls } from './ClockControls.tsx'
import { ClockTrack } from './ClockTrack.tsx'

interface BuildBarProps {
  readonly rules: BuilderRules
  /** The buttons that open the panels. */
  readonly children: ReactNode
}

/** Takes the place of the timeline in "Build your own", until the user steps through the run. */
export function BuildBar({ rules, children }: BuildBarProps) {
  const canUndo = useSession(({ undoHistory }) => entryToUndo(undoHistory) !== undefined)
  const opened = useLoadedRun()
  if (opened === undefined) return null
  const name = builtInScenarioNameOf(opened)
  const start = getCachedBuiltInScenario(name)
  const reset = () => {
    stopPlayback()
    if (start) mainSession.getState().edit(() => ({ ...start, basedOn: name }), 0, 'the whole system')
    startClockAt(0)
  }
  return (
    <section className={styles.bar} aria-label="Build your own">
      <ClockControls />
      <ClockTrack rules={rules} />
      <div className={styles.changes}>
        <Button disabled={!canUndo} onClick={undoLastAction}>
          Undo
        </Button>
        <Button disabled={opened.length === 0} onClick={stepThroughRun}>
          Step through it
        </Button>
        <Button weight="quiet" disabled={opened.source.builtIn !== undefined} onClick={reset}>
          Reset
        </Button>
      </div>
      <RecordingProgress opened={opened} />
      {children}
    </section>
  )
}
