import { Fragment, type ReactNode, useRef } from 'react'
import { createPortal } from 'react-dom'
import { findById } from '../../engine/text/collections.ts'
import { useCurrentLectureStopStore, useIsStudying } from '../../store/presentedStop.ts'
import type { RunWithoutCursor } from '../../store/session/openRun.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import { useIsPresenting, useView } from '../../store/view.ts'
import { HoverHighlight } from '../../ui/highlight/HoverHighlight.tsx'
import { useIsPrinting } from '../../ui/hooks/useIsPrinting.ts'
import { usePageBoxMeasurement } from '../../ui/page/pageBox.ts'
import { FeatureSlot } from '../../ui/slots.tsx'
import { SharedSvgDefs } from '../../ui/stage/SharedSvgDefs.tsx'
import { formatStepPosition } from '../../ui/timeline/controls/stepCounterText.ts'
import { useLabTitle } from '../header/useCurrentTopic.ts'
import { TopicLineWithControls } from '../own-system/TopicLineWithControls.tsx'
import { useMarkLessonFinished } from '../progress/useMarkLessonFinished.ts'
import { useInertWhileNavigating } from '../routing/pendingNavigation.ts'
import { ViolationAlert } from '../sidebar/invariantReports.tsx'
import sidebar from '../sidebar/Sidebar.module.css'
import { Sidebar } from '../sidebar/Sidebar.tsx'
import { SummaryCard } from '../summary/SummaryCard.tsx'
import { SummaryOverFigure } from '../summary/SummaryOverFigure.tsx'
import { BackToExerciseLink } from './BackToExerciseLink.tsx'
import styles from './LabRunPage.module.css'
import type { LabRunPageProps } from './labContext.ts'
import { useRunPageLayout } from './layouts.tsx'
import { MainAtStep } from './MainAtStep.tsx'
import { RunStage } from './RunStage.tsx'
import { TopicBreadcrumb } from './TopicBreadcrumb.tsx'
import { usePrintScaling } from './usePrintScaling.ts'
import { type RunPage, useRunPage } from './useRunPage.ts'
import { useUnreachedKeyStepWarning } from './useUnreachedKeyStepWarning.ts'

/** Places the parts of the page as the layout asks. It does not render when the user steps. */
export function RunPageGrid({ lab, views, run, WholeRunScope, children }: LabRunPageProps & { run: RunWithoutCursor }) {
  const layout = useRunPageLayout()
  const page = useRunPage({ views, run, isLayer: WholeRunScope !== undefined }, layout)
  const [isPresenting, isStudying] = [useIsPresenting(), useIsStudying()]
  const hasPanelColumn = useCurrentLectureStopStore((stop) => stop.hasPanelColumn)
  const main = useInertWhileNavigating()
  usePageBoxMeasurement(main, isPresenting)
  const figure = useRef<HTMLDivElement>(null)
  usePrintScaling(figure)
  // A layer has no warning, because the key steps of the other layers would seem to be missing.
  useUnreachedKeyStepWarning(page.isLayer ? undefined : run)
  useMarkLessonFinished(page.isLayer || page.isOwnSystem ? undefined : run)
  const title = `${useLabTitle(lab)}: ${run.scenario.title}`
  const Intro = page.hasIntro ? views.intro?.Screen : undefined
  const sidePane = page.panel ?? page.pane
  const hasSidebar = !Intro && (sidePane !== undefined || page.summary === 'sidebar')
  const SidebarScope = (page.panel && WholeRunScope) ?? Fragment
  const summary = <SummaryCard hasNotice={page.isNoticeInSummary} />
  const topicLine = (
    <BackToExerciseLink opened={run}>
      <TopicLineWithControls page={page}>
        <TopicBreadcrumb opened={run} lessons={views.lessons} />
      </TopicLineWithControls>
    </BackToExerciseLink>
  )
  return (
    <MainAtStep
      ref={main}
      tabIndex={-1}
      className={`${styles.page} ${isPresenting ? styles.presenting : ''}`}
      data-lab={lab.id}
      data-presenting={isPresenting || undefined}
      data-guided={((isStudying || page.hasActivity) && !isPresenting) || undefined}
      data-side-pane={hasSidebar ? (sidePane?.id ?? 'Summary') : undefined}
      data-building={page.isOwnSystem || undefined}
      data-recording={run.isRecording}
      data-steps={run.length}
    >
      <h1 className="visually-hidden">{title}</h1>
      <WhilePrinting>
        <PrintedTitle title={title} />
      </WhilePrinting>
      {children}
      <SharedSvgDefs />
      {layout.offers.editor && views.editor && <views.editor.Panel />}
      {Intro ? (
        <div className={styles.intro}>
          {isPresenting && <div className={styles.introTopic}>{topicLine}</div>}
          <Intro topicLine={!isPresenting && topicLine} />
        </div>
      ) : (
        <RunStage
          {...{ page, layout, topicLine, figure, hasSidebar }}
          isFigureAlone={isPresenting && !hasSidebar && !hasPanelColumn}
        >
          {page.summary === 'overFigure' && <SummaryOverFigure>{summary}</SummaryOverFigure>}
        </RunStage>
      )}
      {page.summary instanceof HTMLElement && createPortal(summary, page.summary)}
      <FeatureSlot name="PageOverlay" figure={figure} sidebarClass={sidebar.sidebar} />
      {hasSidebar && (
        <SidebarScope>
          <Sidebar
            panes={page.panes}
            open={sidePane}
            hasHeader={layout.offers.paneHeader}
            alert={<ViolationAlert />}
            summary={page.summary === 'sidebar' && summary}
          />
        </SidebarScope>
      )}
      {!isPresenting && (
        <WhilePrinting>
          <PrintedInvariants {...page} />
        </WhilePrinting>
      )}
      {layout.Footer && (
        <div className={styles.timeline} data-part="timeline">
          <layout.Footer {...page} />
        </div>
      )}
      <HoverHighlight />
    </MainAtStep>
  )
}

const WhilePrinting = ({ children }: { children: ReactNode }) => useIsPrinting() && children

function PrintedTitle({ title }: { title: string }) {
  const opened = useLoadedRun()
  return <p className={styles.printed}>{opened && `${title}, ${formatStepPosition(opened).toLowerCase()}`}</p>
}

function PrintedInvariants({ panes, pane }: RunPage) {
  const invariants = findById(panes, 'Checks')
  const isShown = useView((view) => view.revealsFuture) && invariants !== undefined && invariants !== pane
  return (
    isShown && (
      <div className={styles.printedInvariants}>
        <invariants.Content />
      </div>
    )
  )
}
