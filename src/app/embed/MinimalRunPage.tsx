import { ChevronLeft, ChevronRight } from 'lucide-react'
import { type CSSProperties, type ReactNode, useEffect } from 'react'
import { findById } from '../../engine/text/collections.ts'
import { formatWithSeparators } from '../../engine/text/plural.ts'
import { useHeadlineIfSelectionChanged } from '../../features/logical-time/settings.ts'
import type { LabViews } from '../../labs/lab.ts'
import { keyStepsOfRun } from '../../store/player/keySteps.ts'
import { useIsSteppingByKeySteps, usePlayer } from '../../store/player/player.ts'
import { getNextStepForPlayback } from '../../store/player/stops.ts'
import { useCauseExperiments } from '../../store/session/analyzeMainRun.ts'
import { useLoadedRun, useSession } from '../../store/session/session.ts'
import { mainView, setPresenterMode, useView } from '../../store/view.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { listenToWindow } from '../../ui/dom/listenToWindow.ts'
import { StepNarration } from '../../ui/narration/StepNarration.tsx'
import { SharedLabViewsContext } from '../../ui/narration/useNodeChipStyle.ts'
import { SharedSvgDefs } from '../../ui/stage/SharedSvgDefs.tsx'
import { type AppCommand, isRunActive } from '../commands/appCommand.ts'
import { commandsWithShortcuts } from '../commands/keyCommands.ts'
import { findCommandForKeyEvent } from '../commands/keyEvents.ts'
import { KeyStepTogglesProvider } from '../presenter/KeyStepScope.tsx'
import { useInertWhileNavigating } from '../routing/pendingNavigation.ts'
import { LabFigure } from '../run-page/LabFigure.tsx'
import { MainAtStep } from '../run-page/MainAtStep.tsx'
import { CompactTimelineSlider, KeyStepProgressTrack } from '../run-page/PresenterBar.tsx'
import { NoticeList } from '../shell/NoticeList.tsx'
import { useApplyTheme } from '../shell/useTheme.ts'
import styles from './MinimalRunPage.module.css'

/** If a step command cannot go further, the page that embeds the player is told which end of the run was reached. */
const BOUNDARY_BY_COMMAND: Readonly<Record<string, string>> = { forward: 'end', back: 'start' }

/** Runs a step command. If no step is left, notifies the host page, which can then move on. */
function stepOrNotifyHost(command: AppCommand): void {
  if (command.enabled()) command.run()
  // The target origin is "*", because any site may embed the player. This is safe: the message says only that the run
  // is at its start or end.
  // A live system has no steps, so it is always at both.
  else if ((isRunActive() || mainView.getState().page?.kind === 'lab') && command.id in BOUNDARY_BY_COMMAND)
    parent.postMessage({ type: 'clusterscope', at: BOUNDARY_BY_COMMAND[command.id] }, '*')
}

function handleKeyDown(event: KeyboardEvent): void {
  const command = findCommandForKeyEvent(event)
  if (command?.group !== 'steps') return
  event.preventDefault()
  // Do not notify the host page while a key is held down. Otherwise the repeated key would advance the host's slides
  // when the run ends.
  if (!event.repeat || command.enabled()) stepOrNotifyHost(command)
}

/** Handles "forward" and "back" messages, and accepts them only from the host page. */
function handleHostMessage({ source, data }: MessageEvent<unknown>): void {
  if (source !== parent || typeof data !== 'object' || data === null) return
  const { type, go } = data as { readonly type?: unknown; readonly go?: unknown }
  if (type !== 'clusterscope' || (go !== 'forward' && go !== 'back')) return
  const command = findById(commandsWithShortcuts, go)
  if (command) stepOrNotifyHost(command)
}

const PROGRESS_STYLE = { height: 5, dot: 5.5, thumb: 10 }

interface Props {
  /** The lab's views, or undefined until they are loaded. */
  readonly views: LabViews | undefined
  /** The logo and product name, shown at the end of the control bar. */
  readonly home: ReactNode
  /** Content shown instead of the run. */
  readonly children?: ReactNode
}

/** Shows a run with only its narration, figure and step controls. */
export function MinimalRunPage({ views, home, children }: Props) {
  useApplyTheme()
  // The keyboard and the host page can step through the embedded run.
  useEffect(() => listenToWindow({ keydown: handleKeyDown, message: handleHostMessage }), [])
  const page = useView((view) => view.page)
  // Use presenter mode, because it hides the figure's buttons. Opening the home page turns presenter mode off, so turn
  // it on again whenever a run is shown.
  useEffect(() => {
    if (page === undefined) setPresenterMode(true)
  }, [page])
  const title = useSession(({ opened }) => opened?.scenario.title)
  return (
    <div className={styles.page}>
      <NoticeList onlyErrors />
      {children ?? (title !== undefined && views && <EmbedLayout {...{ title, views, home }} />)}
    </div>
  )
}

function EmbedLayout({ title, views, home }: { title: string; views: LabViews; home: ReactNode }) {
  const main = useInertWhileNavigating()
  const length = useSession(({ opened }) => opened?.length)
  return (
    <SharedLabViewsContext value={views}>
      <MainAtStep ref={main} className={styles.run} data-steps={length}>
        <h1 className="visually-hidden">{title}</h1>
        <SharedSvgDefs />
        <div className={styles.narration}>
          <StepNarration headline={useHeadlineIfSelectionChanged()} isTesting={useCauseExperiments()} />
        </div>
        <div className={styles.figure}>
          <KeyStepTogglesProvider>
            <LabFigure views={views} />
          </KeyStepTogglesProvider>
        </div>
        <EmbedFooter home={home} />
      </MainAtStep>
    </SharedLabViewsContext>
  )
}

function EmbedFooter({ home }: { home: ReactNode }) {
  const opened = useLoadedRun()
  const isKeyStepMode = useIsSteppingByKeySteps()
  if (opened === undefined) return null
  const { cursor, length } = opened
  const { back, forward, isAtStart } = usePlayer.getState()
  const keySteps = isKeyStepMode ? keyStepsOfRun(opened) : []
  const isAtEnd = getNextStepForPlayback(opened) <= cursor
  return (
    <footer className={styles.bar}>
      <Button aria-label="Step back" title="Step back (←)" disabled={isAtStart()} onClick={back}>
        <ChevronLeft size={22} strokeWidth={2.4} />
      </Button>
      <Button
        weight="solid"
        className={styles.forward}
        aria-label="Step forward"
        title="Step forward (→)"
        disabled={isAtEnd}
        onClick={forward}
      >
        <ChevronRight size={22} strokeWidth={2.4} />
      </Button>
      {keySteps.length > 0 ? (
        <KeyStepProgressTrack keySteps={keySteps} cursor={cursor} />
      ) : (
        <>
          <p className={styles.count} style={{ '--digits': formatWithSeparators(length).length } as CSSProperties}>
            {/* If the remaining steps are only background events, such as heartbeats that change nothing, show the number of the last step. */}
            <b>{formatWithSeparators(isAtEnd ? length : cursor)}</b> of {formatWithSeparators(length)}
          </p>
          <CompactTimelineSlider opened={opened} look={PROGRESS_STYLE} />
        </>
      )}
      {home}
    </footer>
  )
}
