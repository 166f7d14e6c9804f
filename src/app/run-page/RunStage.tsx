import { type CSSProperties, type ReactNode, type RefObject, useEffect, useMemo, useState } from 'react'
import { useFigureTextScale } from '../../store/presenterZoom.ts'
import { warmUpAnalysis } from '../../store/session/analyzeMainRun.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { mainView, useView } from '../../store/view.ts'
import { useWhatIfSlots } from '../../store/whatIfSlots.ts'
import { useMediaQuery } from '../../ui/hooks/useMediaQuery.ts'
import { MoreActionsMenu } from '../../ui/menus/MoreActionsMenu.tsx'
import { RunPageActionsContext } from '../../ui/stage/runPageActions.ts'
import { FigureZoomContext } from '../../ui/stage/zoom/figureZoom.ts'
import { FigureWithMessages } from '../messages/FigureWithMessages.tsx'
import { WhatIfStrip } from '../outcome/WhatIfStrip.tsx'
import { listTryItActions } from '../try-it/tryItActions.tsx'
import { LabFigure } from './LabFigure.tsx'
import styles from './LabRunPage.module.css'
import type { RunPageLayout } from './layouts.tsx'
import { RunSentence } from './RunSentence.tsx'
import type { RunPage } from './useRunPage.ts'

interface RunStageProps {
  readonly page: RunPage
  readonly layout: RunPageLayout
  readonly topicLine: ReactNode
  readonly figure: RefObject<HTMLDivElement | null>
  /** Whether nothing is beside the figure, so that an audience can see it larger. */
  readonly isFigureAlone: boolean
  readonly hasSidebar: boolean
  /** Covers the figure. */
  readonly children: ReactNode
}

/** The sentence with the lab's actions beside it, and the figure. */
export function RunStage({ page, layout, topicLine, figure, isFigureAlone, hasSidebar, children }: RunStageProps) {
  const { views, isLayer, isOwnSystem } = page
  // A user who has selected a node is about to act on it.
  useEffect(
    () => mainView.subscribe(({ selected }) => selected !== undefined && !isOwnSystem && warmUpAnalysis()),
    [isOwnSystem],
  )
  // A printed page always has a panel, but shows the figure and its card as they are on screen.
  const isPrinting = useMediaQuery('print')
  const [hasPanel, setHasPanel] = useState(hasSidebar)
  if (!isPrinting && hasPanel !== hasSidebar) setHasPanel(hasSidebar)
  const hasDiagram = page.showsMessages || page.isStepOpen
  const zoom = useFigureTextScale()
  const showsActions = useView(({ toggles }) => layout.offers.actions || toggles.controls === true)
  const [besideSentence, setBesideSentence] = useState<HTMLElement | null>(null)
  const whatIfList = useWhatIfSlots(({ requests }) => requests)
  const actions = useMemo(
    () => ({
      target: whatIfList ?? besideSentence,
      sharedEntries: !isLayer && whatIfList === null && ((opened: LoadedRun) => listTryItActions({ views, opened })),
    }),
    [whatIfList, besideSentence, isLayer, views],
  )
  return (
    <section className={styles.stage} aria-label="Figure" data-stage>
      <RunPageActionsContext value={actions}>
        <WhatIfStrip opened={isLayer ? getRunOfMainSession() : page.run} />
        <div className={styles.story}>
          <RunSentence page={page} topicLine={topicLine}>
            <layout.BelowSentence {...page} />
          </RunSentence>
          {showsActions && (
            <div ref={setBesideSentence} className={styles.actions} data-control>
              {layout.offers.editor && views.editor && <views.editor.OpenButton />}
              {page.showsLogicalTime && <MoreActionsMenu />}
            </div>
          )}
        </div>
        <div
          className={styles.figure}
          ref={figure}
          data-figure={isFigureAlone ? 'alone' : ''}
          style={{ '--zoom': zoom } as CSSProperties}
        >
          <FigureZoomContext value={zoom}>
            <FigureWithMessages isShown={hasDiagram} isOnClock={page.clockRules !== undefined}>
              <LabFigure views={views} hasPanel={hasPanel || hasDiagram} />
            </FigureWithMessages>
          </FigureZoomContext>
          {children}
        </div>
      </RunPageActionsContext>
    </section>
  )
}
