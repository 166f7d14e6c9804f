import { type ReactNode, use } from 'react'
import { ComparedRunLetterContext } from '../../../../store/compareSide.ts'
import { usePlayer } from '../../../../store/player/player.ts'
import { useView } from '../../../../store/view.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { NodeMenusInStackLayerContext } from '../../../../ui/stage/stackLayerContext.ts'
import {
  FINGER_TABLE_HEADING_HEIGHT,
  layOutFingerTable,
  layOutPresenterFingerTable,
} from '../../layout/fingerTableLayout.ts'
import type { RingSidePanelLayout } from '../../layout/sidePanelLayout.ts'
import { findStepWhenFingerTableIsFull } from '../../model/fingerTable.ts'
import type { ChordFrame } from '../../typedRun.ts'
import { FingerTable } from './FingerTable.tsx'
import styles from './FingerTablePanel.module.css'
import type { FingerTableWithHighlight } from './useFingerTable.ts'

/** The height of the area below the table, in pixels before scaling. */
const FOOTER_HEIGHT = 48
/**
 * The explanation below the table appears only if there is enough space: the table's rows must still be `rowHeight`
 * high, and the panel must be `width` wide, so that the text fits on two lines.
 */
const MIN_SIZE_FOR_EXPLANATION = { rowHeight: 24, width: 400 } as const

/** The finger table with its title. The footer shows a notice, a "Skip to the full table" button, or an explanation. */
export function FingerTablePanel({
  view,
  frame,
  panel: { width, height, scale, isBelowRing },
  notice,
  expectsNotice,
}: {
  view: FingerTableWithHighlight
  frame: ChordFrame
  panel: RingSidePanelLayout
  notice: ReactNode
  /** Whether a later step will show a notice. Presenter mode then reserves space for the notice from the start. */
  expectsNotice: boolean
}) {
  const { owner, rows, stale, search } = view.table
  const presenting = useView((state) => state.presenting)
  const isOwnPage = use(ComparedRunLetterContext) === undefined && use(NodeMenusInStackLayerContext) === undefined
  const completion =
    isOwnPage && !presenting && frame.revealsFuture ? findStepWhenFingerTableIsFull(frame, view.table) : undefined
  const space = { width: width / scale, height: height / scale }
  const isExplained =
    !presenting &&
    space.width >= MIN_SIZE_FOR_EXPLANATION.width &&
    FINGER_TABLE_HEADING_HEIGHT + rows.length * MIN_SIZE_FOR_EXPLANATION.rowHeight + FOOTER_HEIGHT <= space.height
  const explainsStale = stale.size > 0 && !presenting && !isBelowRing && !notice && completion === undefined
  const isSteady = presenting && !isBelowRing
  const hasFooter = (isSteady && expectsNotice) || explainsStale || notice || completion !== undefined || isExplained
  const footerHeight = hasFooter ? FOOTER_HEIGHT : 0
  const layOutTable = isSteady ? layOutPresenterFingerTable : layOutFingerTable
  const layout = layOutTable(view.table, { ...space, height: space.height - footerHeight })
  const steadyHeight = FINGER_TABLE_HEADING_HEIGHT + layout.lines.length * layout.rowHeight + footerHeight
  const explanation = search
    ? `Node ${owner} checks its fingers from the last row upward. It uses the first finger that lies in ${search.interval}.`
    : 'Each interval is twice as long as the previous one, so a lookup can skip far ahead. Click a node to see its table.'
  return (
    <section className={styles.panel} style={isSteady ? { height: steadyHeight * scale } : undefined}>
      <h2>
        Finger table of node {owner}
        {stale.size > 0 && !explainsStale && ' (* stale)'}
      </h2>
      <FingerTable view={view} layout={layout} frame={frame} />
      {notice ? (
        <div className={styles.footer}>{notice}</div>
      ) : completion !== undefined ? (
        <Button className={styles.skip} onClick={() => usePlayer.getState().seek(completion)}>
          Skip to the full table
        </Button>
      ) : explainsStale ? (
        <p className={styles.footer}>
          * Stale: a closer node has joined. Node {owner} corrects this when it runs fix_fingers().
        </p>
      ) : (
        isExplained && <p className={styles.footer}>{explanation}</p>
      )}
    </section>
  )
}
