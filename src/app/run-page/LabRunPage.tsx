import { type ComponentType, type CSSProperties, Fragment, type ReactNode, useMemo, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { LogicalTimeDiagramOrChildren } from '../../features/logical-time/logicalTimeFeature.tsx'
import { useHeadlineIfSelectionChanged, useLogicalTimeSettings } from '../../features/logical-time/settings.ts'
import type { Lab, LabViews } from '../../labs/lab.ts'
import { useCurrentPanel } from '../../store/panel.ts'
import { currentConclusion, currentKeyStepHeadline } from '../../store/player/keySteps.ts'
import { useNarratedRun } from '../../store/player/narratedRun.ts'
import { isAtOrNearEnd } from '../../store/player/ownSystemPlayback.ts'
import { useIsSteppingByKeySteps } from '../../store/player/player.ts'
import { isAtEndOfRun, useHasRunEnded } from '../../store/player/runEnd.ts'
import { BackgroundRenderer, useTargetKeyStep } from '../../store/player/shownRun.tsx'
import { usePreferences } from '../../store/preferences.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { useFigureTextScale } from '../../store/presenterZoom.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { getRunOfMainSession, useLoadedRun } from '../../store/session/session.ts'
import { useCauseExperiments } from '../../store/session/testCauses.ts'
import { useIsOwnSystem } from '../../store/session/useIsOwnSystem.ts'
import { useIsPresenting, useView } from '../../store/view.ts'
import { useWhatIfSlots } from '../../store/whatIfSlots.ts'
import { BREAKPOINTS } from '../../ui/breakpoints.ts'
import { HoverHighlight } from '../../ui/highlight/HoverHighlight.tsx'
import { useMediaQuery } from '../../ui/hooks/useMediaQuery.ts'
import { InvariantPortalTargetsContext } from '../../ui/invariants/InvariantSummary.tsx'
import { MoreActionsMenu } from '../../ui/menus/MoreActionsMenu.tsx'
import { StepNarration } from '../../ui/narration/StepNarration.tsx'
import { TimelineLaneProviderContext } from '../../ui/narration/useNodeChipStyle.ts'
import { usePageBoxMeasurement } from '../../ui/page/pageBox.ts'
import { FeatureSlot, RunPageFeaturesContext } from '../../ui/slots.tsx'
import { HoldStillDuringAnimation } from '../../ui/stage/HoldStillDuringAnimation.tsx'
import { RunPageActionsContext } from '../../ui/stage/runPageActions.ts'
import { SharedSvgDefs } from '../../ui/stage/SharedSvgDefs.tsx'
import { FigureZoomContext } from '../../ui/stage/zoom/figureZoom.ts'
import { formatStepPosition } from '../../ui/timeline/controls/stepCounterText.ts'
import { Timeline } from '../../ui/timeline/Timeline.tsx'
import { BuildBar } from '../build/BuildBar.tsx'
import { BuildInstruction } from '../build/BuildInstruction.tsx'
import { useImageCaptureStatus } from '../export/useImageCaptureStatus.ts'
import { RUN_PAGE_FEATURES } from '../features.ts'
import { useLabTitle } from '../header/useCurrentTopic.ts'
import { isInLecture, useLecture } from '../lecture/lectureStore.ts'
import { OutcomeTableButton } from '../outcome/OutcomeTableButton.tsx'
import { WhatIfStrip } from '../outcome/WhatIfStrip.tsx'
import { KeyStepTogglesProvider, SessionBeforeDeliveryProvider } from '../presenter/KeyStepScope.tsx'
import { useMarkLessonFinished } from '../progress/useMarkLessonFinished.ts'
import { useInertWhileNavigating } from '../routing/pendingNavigation.ts'
import { PanelToggles } from '../sidebar/PanelToggles.tsx'
import sidebar from '../sidebar/Sidebar.module.css'
import { Sidebar } from '../sidebar/Sidebar.tsx'
import { useSidePanes } from '../sidebar/useSidePanes.ts'
import { SummaryCard } from '../summary/SummaryCard.tsx'
import { useSummaryCardContainer } from '../summary/useSummaryCardContainer.ts'
import { listTryItActions } from '../try-it/tryItActions.tsx'
import { BackToExerciseLink } from './BackToExerciseLink.tsx'
import styles from './LabRunPage.module.css'
import { LabContext } from './labContext.ts'
import { NextStepsPreparer } from './NextStepsPreparer.tsx'
import { PresenterBar } from './PresenterBar.tsx'
import { RunFailureNotice } from './RunFailureNotice.tsx'
import { TopicBreadcrumb } from './TopicBreadcrumb.tsx'
import { usePrintScaling } from './usePrintScaling.ts'
import { useUnreachedKeyStepWarning } from './useUnreachedKeyStepWarning.ts'

export { RUN_PAGE_FEATURES }

interface Props {
  readonly lab: Pick<Lab, 'id' | 'title'>
  readonly views: LabViews
  /**
   * Set when the page shows only one layer of a run. The open panel, such as "What if?", is wrapped in this component
   * so that it still sees all layers.
   */
  readonly WholeRunScope?: ComponentType<{ children: ReactNode }>
  /** Content shown above the stage and the sidebar. */
  readonly children?: ReactNode
}

/** The page for a run of any lab: narration, figure and step controls. The panels open on demand. */
export function LabRunPage(props: Props) {
  const page = <RunPageOfShownStep {...props} />
  const isLayer = props.WholeRunScope !== undefined
  return <BackgroundRenderer>{isLayer ? page : <NextStepsPreparer>{page}</NextStepsPreparer>}</BackgroundRenderer>
}

function RunPageOfShownStep(props: Props) {
  const opened = useLoadedRun()
  if (opened === undefined) return <main className={styles.page} />
  return (
    <KeyStepTogglesProvider>
      <RunPageLayout {...props} opened={opened} />
    </KeyStepTogglesProvider>
  )
}

function RunPageLayout({ lab, views, WholeRunScope = Fragment, children, opened }: Props & { opened: LoadedRun }) {
  const presenting = useIsPresenting()
  const labTitle = useLabTitle(lab)
  // A drag changes that sentence in every frame, which must not render the whole page.
  const isNarrationOverridden = useView((view) => view.narrationOverride !== undefined)
  const pane = useView((view) => view.pane)
  const isKeyStepMode = useIsSteppingByKeySteps()
  const logicalTime = useLogicalTimeSettings()
  const diagramHeadline = useHeadlineIfSelectionChanged()
  const zoom = useFigureTextScale()
  const figure = useRef<HTMLDivElement>(null)
  usePrintScaling(figure)
  const run = useInertWhileNavigating()
  usePageBoxMeasurement(run, presenting)
  const panel = useCurrentPanel(({ id }) => RUN_PAGE_FEATURES.find((feature) => id && feature.panel?.id === id)?.panel)
  const isLayer = WholeRunScope !== Fragment
  const isBuilding = useIsOwnSystem()
  // Skip this warning when only one layer of the run is shown, because the key steps of the other layers would seem to
  // be missing.
  useUnreachedKeyStepWarning(isLayer ? undefined : opened)
  useMarkLessonFinished(isLayer || isBuilding ? undefined : opened)
  const { isStudying, hasActivity, hasPanelColumn } = useCurrentLectureStopStore()
  // The lecture explains its own screens, and a notice or summary could give away an answer.
  const isGuided = isStudying || hasActivity
  const showsControls = useView((view) => !(isStudying || presenting) || view.toggles.controls === true)
  const targetKeyStep = useTargetKeyStep()
  const summaryTarget = useSummaryCardContainer(isLayer || isGuided || isBuilding ? undefined : opened)
  const currentLab = useMemo(() => ({ views }), [views])
  const { scenario } = opened
  const { panes, open } = useSidePanes(views, scenario)
  const [besideNarration, setTarget] = useState<HTMLElement | null>(null)
  const whatIfList = useWhatIfSlots(({ requests }) => requests)
  const target = whatIfList ?? besideNarration
  const hasSharedEntries = !isLayer && whatIfList === null
  const actions = useMemo(
    () => ({
      target,
      sharedEntries: hasSharedEntries && ((run: LoadedRun) => listTryItActions({ views, opened: run })),
    }),
    [target, hasSharedEntries, views],
  )
  const [badge, setBadge] = useState<HTMLElement | null>(null)
  const [alert, setAlert] = useState<HTMLElement | null>(null)
  const invariantTargets = useMemo(() => ({ badge, alert }), [badge, alert])
  const { revealsFuture } = opened.frame
  // In presenter mode, the last step keeps the full width. The summary appears after one more key press.
  const hasSummary = summaryTarget === 'sidebar' && !panel && (!presenting || pane === 'Summary')
  // The lab's panes would reveal the answer to a Predict question.
  const shownPane = panel ?? (revealsFuture || presenting ? open : undefined)
  // The Invariants pane also counts the violations for its toggle, and is printed, so it is rendered even while it is
  // closed.
  const closedInvariants =
    revealsFuture && !presenting && panes.find((item) => item.id === 'Checks' && item !== shownPane)
  const SidebarWrapper = panel ? WholeRunScope : Fragment
  const hasSidebar = hasSummary || shownPane !== undefined
  const isFullWidth = presenting && !hasSidebar && !hasPanelColumn
  const hasIntro = opened.cursor === 0 && revealsFuture && !panel && !logicalTime && views.intro?.isFor(opened)
  const Intro = hasIntro ? views.intro?.Screen : undefined
  const hasEnded = useHasRunEnded(opened)
  const narrated = useNarratedRun(opened)
  const hasConclusion = !hasActivity && currentConclusion(narrated) !== undefined
  // A notice below the sentence would shrink the last headline of a lesson, so the summary takes it if there is space.
  // A phone has that space inside its folded summary.
  const isSummaryFolded = useMediaQuery(BREAKPOINTS.phone) && isKeyStepMode
  const isNarrow = useMediaQuery(BREAKPOINTS.narrow)
  const isCramped = (isNarrow && !isSummaryFolded) || presenting || shownPane !== undefined
  const isLesson = opened.source.builtIn !== undefined && opened.branch === 0 && scenario.beats !== undefined
  const isNoticeInSummary = isLesson && summaryTarget !== undefined && !isCramped
  const isExplainedByLesson =
    isLesson && isKeyStepMode && !isAtEndOfRun(narrated) && currentKeyStepHeadline(narrated) !== undefined
  const isTesting = useCauseExperiments()
  const isExporting = useImageCaptureStatus((status) => status.isCapturing)
  // In presenter mode, the card is the next screen, unless the next key press continues a lecture.
  const isCardNext = !useLecture(isInLecture) && presenting && summaryTarget === 'sidebar'
  const hasCard = hasSummary || isCardNext || summaryTarget instanceof HTMLElement
  const summary = <SummaryCard hasNotice={isNoticeInSummary} />
  const editor = presenting ? undefined : views.editor
  const showsMessages = usePreferences((preferences) => preferences.showsMessages)
  const isSteppingThrough = !isAtOrNearEnd(opened, targetKeyStep)
  const hasBuildBar = isBuilding && !showsMessages && !isSteppingThrough
  const panelToggles = <PanelToggles panes={panes} open={panel ? undefined : shownPane} badgeRef={setBadge} />
  const topicLine = (
    <BackToExerciseLink opened={opened}>
      <TopicBreadcrumb opened={opened} lessons={views.lessons} />
    </BackToExerciseLink>
  )
  return (
    <TimelineLaneProviderContext value={views}>
      <LabContext value={currentLab}>
        <RunPageFeaturesContext value={RUN_PAGE_FEATURES}>
          <main
            ref={run}
            className={`${styles.page} ${presenting ? styles.presenting : ''}`}
            tabIndex={-1}
            data-ready="true"
            data-lab={lab.id}
            data-presenting={presenting || undefined}
            data-guided={(isGuided && !presenting) || undefined}
            data-side-pane={!Intro && hasSidebar ? (shownPane?.id ?? 'Summary') : undefined}
            data-building={isBuilding || undefined}
            data-recording={opened.isRecording}
            data-step={opened.cursor}
            data-steps={opened.length}
          >
            <h1 className="visually-hidden">
              {labTitle}: {scenario.title}
            </h1>
            <p className={styles.printed}>
              {labTitle}: {scenario.title}, {formatStepPosition(opened).toLowerCase()}
            </p>
            {children}
            <SharedSvgDefs />
            {editor && <editor.Panel />}
            {Intro ? (
              <div className={styles.intro}>
                {presenting && <div className={styles.introTopic}>{topicLine}</div>}
                <Intro topicLine={!presenting && topicLine} />
              </div>
            ) : (
              <section className={styles.stage} aria-label="Figure" data-stage>
                <RunPageActionsContext value={actions}>
                  <WhatIfStrip opened={isLayer ? getRunOfMainSession() : opened} />
                  <div className={styles.story}>
                    <div
                      className={styles.narration}
                      data-conclusion={hasConclusion || undefined}
                      aria-busy={(hasConclusion && isTesting) || undefined}
                    >
                      <div className={styles.topic}>{topicLine}</div>
                      <div className={styles.sentence}>
                        <StepNarration headline={diagramHeadline} opened={opened} />
                      </div>
                      {isBuilding && !presenting && !isExporting && (
                        <BuildInstruction opened={opened} isSteppingThrough={isSteppingThrough} />
                      )}
                      {hasConclusion && hasEnded && !hasCard && !isExporting && !isBuilding && (
                        <OutcomeTableButton opened={opened} />
                      )}
                      {!isNarrationOverridden && !isGuided && !(presenting && isKeyStepMode) && (
                        <RunFailureNotice
                          opened={narrated}
                          views={views}
                          presenting={presenting}
                          isSpokenOnly={isNoticeInSummary || isExplainedByLesson}
                        />
                      )}
                    </div>
                    {showsControls && (
                      <div ref={setTarget} className={styles.actions} data-control>
                        {editor && <editor.OpenButton />}
                        {logicalTime && <MoreActionsMenu />}
                      </div>
                    )}
                  </div>
                  <div
                    className={styles.figure}
                    ref={figure}
                    data-figure={isFullWidth ? 'alone' : ''}
                    style={{ '--zoom': zoom } as CSSProperties}
                  >
                    <FigureZoomContext value={zoom}>
                      <SessionBeforeDeliveryProvider>
                        <LogicalTimeDiagramOrChildren>
                          <views.Stage />
                        </LogicalTimeDiagramOrChildren>
                      </SessionBeforeDeliveryProvider>
                    </FigureZoomContext>
                  </div>
                </RunPageActionsContext>
              </section>
            )}
            {summaryTarget instanceof HTMLElement && createPortal(summary, summaryTarget)}
            <FeatureSlot name="PageOverlay" opened={opened} figure={figure} sidebarClass={sidebar.sidebar} />
            <InvariantPortalTargetsContext value={invariantTargets}>
              {!Intro && hasSidebar && (
                <SidebarWrapper>
                  <Sidebar panes={panes} open={shownPane} alertRef={setAlert} summary={hasSummary && summary} />
                </SidebarWrapper>
              )}
              {closedInvariants && (
                <div className={styles.printedInvariants}>
                  <HoldStillDuringAnimation isHidden>
                    <closedInvariants.Content />
                  </HoldStillDuringAnimation>
                </div>
              )}
            </InvariantPortalTargetsContext>
            {(presenting || !Intro) && !isStudying && (
              <div className={styles.timeline} data-part="timeline">
                {presenting ? (
                  <PresenterBar />
                ) : hasBuildBar ? (
                  <BuildBar opened={opened}>{panelToggles}</BuildBar>
                ) : (
                  <Timeline lab={views} hidesDiagram={logicalTime !== undefined}>
                    {panelToggles}
                  </Timeline>
                )}
              </div>
            )}
            <HoverHighlight opened={opened} />
          </main>
        </RunPageFeaturesContext>
      </LabContext>
    </TimelineLaneProviderContext>
  )
}
