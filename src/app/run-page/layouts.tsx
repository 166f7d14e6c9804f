// Each mode of the run page is a layout of the same parts. The embed has its own page, in `embed/MinimalRunPage.tsx`.

import type { ReactNode } from 'react'
import { useAtCursor } from '../../store/player/atCursor.ts'
import { useIsSteppingByKeySteps } from '../../store/player/player.ts'
import { isAtEndOfRun } from '../../store/player/runEnd.ts'
import { useIsStudying } from '../../store/presentedStop.ts'
import { useIsOwnSystem } from '../../store/session/useIsOwnSystem.ts'
import { useIsPresenting } from '../../store/view.ts'
import { Timeline } from '../../ui/timeline/Timeline.tsx'
import { BuildBar } from '../build/BuildBar.tsx'
import { BuildInstruction } from '../build/BuildInstruction.tsx'
import { ClockControls } from '../build/ClockControls.tsx'
import { isInLecture, useLecture } from '../lecture/lectureStore.ts'
import { PresenterFooter } from '../presenter/PresenterFooter.tsx'
import { PanelToggles } from '../sidebar/PanelToggles.tsx'
import { PresenterBar } from './PresenterBar.tsx'
import { NoticeBelowSentence, OutcomeButtonBelowSentence } from './RunSentence.tsx'
import type { RunPage, SideRules } from './useRunPage.ts'

/**
 * A layout fills the slots of one grid, and is not the grid's parent. So the figure and the sentence stay mounted when
 * the mode changes.
 */
export interface RunPageLayout extends SideRules {
  /** The controls that this mode shows. A key step can also show the actions. */
  readonly offers: { readonly actions: boolean; readonly editor: boolean; readonly paneHeader: boolean }
  readonly BelowSentence: (page: RunPage) => ReactNode
  readonly Footer?: (page: RunPage) => ReactNode
}

const renderPanelToggles = ({ panes, pane, showsMessages, hasOnePanel }: RunPage): ReactNode => (
  <PanelToggles {...{ panes, showsMessages, hasOnePanel }} open={pane} />
)

const renderTimeline = (page: RunPage): ReactNode => <Timeline lab={page.views}>{renderPanelToggles(page)}</Timeline>

const LESSON_LAYOUT: RunPageLayout = {
  choosePane: ({ ofUser }) => ofUser,
  summary: 'atEnd',
  offersMessages: true,
  offers: { actions: true, editor: true, paneHeader: true },
  BelowSentence: (page) => (
    <>
      {page.summary === undefined && <OutcomeButtonBelowSentence {...page} />}
      <NoticeBelowSentence {...page} />
    </>
  ),
  Footer: (page) => !page.hasIntro && renderTimeline(page),
}

/** A notice about an invariant would come and go while the clock runs, and would move the figure each time. */
function BuilderNotes(page: RunPage) {
  const isSettled = useAtCursor(isAtEndOfRun) === true
  return (
    <>
      <BuildInstruction opened={page.run} isSteppingThrough={page.clockRules === undefined} />
      {(isSettled || page.clockRules === undefined) && <NoticeBelowSentence {...page} />}
    </>
  )
}

const BUILDER_LAYOUT: RunPageLayout = {
  ...LESSON_LAYOUT,
  BelowSentence: BuilderNotes,
  Footer: (page) =>
    page.clockRules ? <BuildBar rules={page.clockRules}>{renderPanelToggles(page)}</BuildBar> : renderTimeline(page),
}

const PRESENTER_LAYOUT: RunPageLayout = {
  choosePane: ({ ofScreen }) => (ofScreen?.showsInPresenterMode ? ofScreen : undefined),
  summary: 'onRequest',
  offersMessages: false,
  offers: { actions: false, editor: false, paneHeader: false },
  BelowSentence: function PresenterNotes(page) {
    const isKeyStepMode = useIsSteppingByKeySteps()
    // In a lecture, the next key press opens the next screen, and not the summary.
    const skipsSummary = useLecture(isInLecture) && page.summary === 'offered'
    return (
      <>
        {(page.summary === undefined || skipsSummary) && <OutcomeButtonBelowSentence {...page} />}
        {!isKeyStepMode && !page.clockRules && <NoticeBelowSentence {...page} namesRemedy />}
      </>
    )
  },
  Footer: ({ clockRules }) => (clockRules ? <PresenterFooter progress={<ClockControls />} /> : <PresenterBar />),
}

/** The chapter explains its own screens, and has its own footer. */
const SELF_STUDY_LAYOUT: RunPageLayout = {
  choosePane: ({ ofScreen }) => (ofScreen?.id === 'Code' ? ofScreen : undefined),
  summary: 'never',
  offersMessages: false,
  offers: { actions: false, editor: true, paneHeader: true },
  BelowSentence: OutcomeButtonBelowSentence,
}

export function useRunPageLayout(): RunPageLayout {
  const [isStudying, isPresenting, isBuilding] = [useIsStudying(), useIsPresenting(), useIsOwnSystem()]
  if (isStudying) return SELF_STUDY_LAYOUT
  if (isPresenting) return PRESENTER_LAYOUT
  return isBuilding ? BUILDER_LAYOUT : LESSON_LAYOUT
}
