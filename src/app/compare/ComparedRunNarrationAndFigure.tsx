import { useMemo, useRef } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import { sentenceToText } from '../../engine/record/stepNote.ts'
import type { LabViews } from '../../labs/lab.ts'
import { narrationBeforeFirstStep, narrationForFrame } from '../../scene/caption.ts'
import type { ComparedRunLetter } from '../../store/compareSide.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { createViewStore, ViewStoreContext } from '../../store/view.ts'
import { NarrationWithoutAriaLive } from '../../ui/narration/Narration.tsx'
import { SharedLabViewsContext, useNodeChipStyle } from '../../ui/narration/useNodeChipStyle.ts'
import { FigureZoomContext } from '../../ui/stage/zoom/figureZoom.ts'
import styles from './CompareSide.module.css'
import { useNodeBoundingBoxes } from './useNodeBoundingBoxes.ts'

interface Props {
  readonly name: ComparedRunLetter
  readonly views: LabViews
  readonly opened: LoadedRun
  readonly waits: boolean
  /** The nodes whose state differs in the other run. */
  readonly marked: readonly Address[]
}

/** The narration and figure of one of the two compared runs. The figure has no buttons, as in presenter mode. */
export function ComparedRunNarrationAndFigure({ name, views, opened, waits, marked }: Props) {
  const view = useMemo(() => createViewStore({ presenting: true, toggles: views.compareView?.toggles ?? {} }), [views])
  const stage = useRef<HTMLDivElement>(null)
  const boxes = useNodeBoundingBoxes(stage, marked)
  return (
    <ViewStoreContext value={view}>
      <SharedLabViewsContext value={views}>
        <SideNarration name={name} opened={opened} waits={waits} />
        <div className={styles.figure}>
          {/* Disable interaction with the figure. Its actions would change the app's main run, not the compared run that the figure shows. */}
          <div ref={stage} className={styles.stage} inert>
            <FigureZoomContext value={1}>
              <views.Stage />
            </FigureZoomContext>
          </div>
          {boxes.map(({ node, ...place }) => (
            <span key={node} className={styles.differs} style={place} data-differs={node} aria-hidden="true" />
          ))}
        </div>
      </SharedLabViewsContext>
    </ViewStoreContext>
  )
}

function SideNarration({ name, opened, waits }: Pick<Props, 'name' | 'opened' | 'waits'>) {
  const sentence = narrationForFrame(opened.frame, opened.protocol, narrationBeforeFirstStep(opened.scenario))
  return (
    <>
      <div className={styles.narration} data-waits={waits} aria-hidden="true">
        <NarrationWithoutAriaLive sentence={sentence} toneOf={useNodeChipStyle()} />
      </div>
      <p className="visually-hidden" aria-live="polite">{`${name}: ${sentenceToText(sentence)}`}</p>
    </>
  )
}
