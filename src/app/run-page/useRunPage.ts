import { useLayoutEffect } from 'react'
import { isUnchangedOwnLesson } from '../../engine/scenario/scenario.ts'
import { useLogicalTimeSettings } from '../../features/logical-time/settings.ts'
import type { LabViews } from '../../labs/lab.ts'
import type { BuilderRules } from '../../scene/builder/builderRules.ts'
import { attachClock } from '../../store/clock/clock.ts'
import { useClock } from '../../store/clock/clockState.ts'
import { useCurrentPanel } from '../../store/panel.ts'
import { useAtCursor } from '../../store/player/atCursor.ts'
import { useOpenedStep } from '../../store/player/openedStep.ts'
import { usePreferences } from '../../store/preferences.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import type { RunWithoutCursor } from '../../store/session/openRun.ts'
import { useIsOwnSystem } from '../../store/session/useIsOwnSystem.ts'
import { useView } from '../../store/view.ts'
import { BREAKPOINTS } from '../../ui/breakpoints.ts'
import { useMediaQuery } from '../../ui/hooks/useMediaQuery.ts'
import { usePrefersReducedMotion } from '../../ui/hooks/usePrefersReducedMotion.ts'
import type { SidebarPane } from '../../ui/panes/sidebarPane.ts'
import { useImageCaptureStatus } from '../export/useImageCaptureStatus.ts'
import { RUN_PAGE_FEATURES } from '../features.ts'
import { type PaneChoices, usePaneChoices } from '../sidebar/usePaneChoices.ts'
import { type SummaryPlace, type SummaryTiming, useSummaryPlace } from '../summary/useSummaryPlace.ts'

/** The rules of a layout for the space beside the figure. */
export interface SideRules {
  choosePane(choices: PaneChoices): SidebarPane | undefined
  readonly summary: SummaryTiming
  /** Whether the footer has the Messages button. */
  readonly offersMessages: boolean
}

/** The state of the page's frame. It changes when the user acts, and at very few steps. */
export interface RunPage {
  readonly views: LabViews
  readonly run: RunWithoutCursor
  /** Whether the page shows only one layer of a run that combines several systems. */
  readonly isLayer: boolean
  readonly isOwnSystem: boolean
  /** Set while the clock of "Build your own" plays the run, and the user is not stepping through it. */
  readonly clockRules: BuilderRules | undefined
  /** Whether a lecture has a text, a question or a task beside the run. Nothing else may then give away the answer. */
  readonly hasActivity: boolean
  /** Whether a lab's first screen takes the place of the stage. */
  readonly hasIntro: boolean
  readonly showsLogicalTime: boolean
  readonly panes: readonly SidebarPane[]
  /** The lab's open pane. */
  readonly pane: SidebarPane | undefined
  /** A feature's open panel, such as "Why?". It takes the place of the lab's pane. */
  readonly panel: SidebarPane | undefined
  /** Whether the page has space for only one of the side panel and Messages. */
  readonly hasOnePanel: boolean
  /** Whether the sequence diagram of the whole run is beside the figure. */
  readonly showsMessages: boolean
  readonly isStepOpen: boolean
  readonly summary: SummaryPlace | undefined
  /** Whether the summary has the notice about a failure, which would shrink the last headline of a lesson. */
  readonly isNoticeInSummary: boolean
}

export function useRunPage(given: Pick<RunPage, 'views' | 'run' | 'isLayer'>, rules: SideRules): RunPage {
  const { views, run, isLayer } = given
  const isOwnSystem = useIsOwnSystem()
  const builder = isOwnSystem ? views.builder : undefined
  const isMotionReduced = usePrefersReducedMotion()
  // biome-ignore lint/correctness/useExhaustiveDependencies: the clock reads the preference when it starts
  useLayoutEffect(() => builder && attachClock(builder), [builder, isMotionReduced])
  const isStepping = useClock((clock) => clock.isStepping)
  const hasActivity = useCurrentLectureStopStore((stop) => stop.hasActivity)
  const revealsFuture = useView((view) => view.revealsFuture)
  const showsLogicalTime = useLogicalTimeSettings() !== undefined
  const choices = usePaneChoices(views, run.scenario)
  const panel = useCurrentPanel(({ id }) => RUN_PAGE_FEATURES.find((feature) => id && feature.panel?.id === id)?.panel)
  const isStepOpen = useOpenedStep() !== undefined
  // The user's panes would reveal the answer to a Predict question.
  const pane =
    panel || hasActivity || isStepOpen
      ? undefined
      : rules.choosePane(revealsFuture ? choices : { ...choices, ofUser: undefined })
  const isAtIntro = useAtCursor((opened) => opened.cursor === 0 && views.intro?.isFor(opened) === true) === true
  const hasOnePanel = useMediaQuery(`${BREAKPOINTS.phone}, ${BREAKPOINTS.short}`)
  const hasSidebar = (panel ?? pane) !== undefined
  const isExporting = useImageCaptureStatus(({ isCapturing }) => isCapturing)
  const hasSpaceForMessages =
    rules.offersMessages && revealsFuture && !((hasOnePanel && hasSidebar) || hasActivity || isExporting)
  const wantsMessages = usePreferences(({ showsMessages }) => showsMessages) && hasSpaceForMessages && !isStepOpen
  const hasSummary = !(isLayer || isOwnSystem || hasActivity || isStepOpen)
  const timing = wantsMessages && !hasSidebar ? 'onRequest' : rules.summary
  const place = useSummaryPlace(views, hasSummary ? timing : 'never', hasSidebar)
  const isNarrow = useMediaQuery(BREAKPOINTS.narrow)
  const hasSpace = place !== undefined && rules.summary === 'atEnd' && !hasSidebar && !(isNarrow && place === 'sidebar')
  return {
    ...given,
    isOwnSystem,
    clockRules: isStepping ? undefined : builder,
    hasActivity,
    hasIntro: isAtIntro && revealsFuture && !panel && !showsLogicalTime,
    showsLogicalTime,
    panes: choices.panes,
    pane,
    panel,
    hasOnePanel,
    showsMessages: wantsMessages && (hasSidebar || (place !== 'sidebar' && place !== 'overFigure')),
    isStepOpen,
    summary: panel && typeof place === 'string' ? undefined : place,
    isNoticeInSummary: hasSpace && isLessonRun(run),
  }
}

export const isLessonRun = ({ source, branch, scenario }: RunWithoutCursor): boolean =>
  branch === 0 && scenario.beats !== undefined && (source.builtIn !== undefined || isUnchangedOwnLesson(scenario))
