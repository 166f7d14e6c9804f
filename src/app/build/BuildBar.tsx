import type { ReactNode } from 'react'
import { getCachedBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { stepThroughLastChange } from '../../store/player/ownSystemPlayback.ts'
import { stopPlayback } from '../../store/player/player.ts'
import { builtInScenarioNameOf } from '../../store/session/openRun.ts'
import { mainSession, useLoadedRun, useSession } from '../../store/session/session.ts'
import { entryToUndo } from '../../store/session/undoHistory.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { undoLastAction } from '../../ui/timeline/controls/undoRedo.ts'
import { RecordingProgress } from '../../ui/timeline/RecordingProgress.tsx'
import styles from './Build.module.css'

interface BuildBarProps {
  /** The buttons that open the panels. */
  readonly children: ReactNode
}

/** Takes the place of the timeline in "Build your own", until the user steps through the run. */
export function BuildBar({ children }: BuildBarProps) {
  const canUndo = useSession(({ undoHistory }) => entryToUndo(undoHistory) !== undefined)
  const opened = useLoadedRun()
  if (opened === undefined) return null
  const name = builtInScenarioNameOf(opened)
  const start = getCachedBuiltInScenario(name)
  const startAgain = () => {
    stopPlayback()
    if (start) mainSession.getState().edit(() => ({ ...start, basedOn: name }), 0, 'the whole system')
  }
  return (
    <section className={styles.bar} aria-label="Build your own">
      <Button disabled={!canUndo} onClick={undoLastAction}>
        Undo
      </Button>
      <Button weight="solid" disabled={opened.length === 0} onClick={stepThroughLastChange}>
        Step through it
      </Button>
      <Button weight="quiet" disabled={opened.source.builtIn !== undefined} onClick={startAgain}>
        Start again
      </Button>
      <RecordingProgress opened={opened} />
      {children}
    </section>
  )
}
