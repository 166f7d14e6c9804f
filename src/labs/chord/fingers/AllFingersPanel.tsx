import { type CSSProperties, Fragment, type ReactElement, type RefObject, useLayoutEffect, useRef } from 'react'
import { formatCountWithSeparators, formatWithSeparators } from '../../../engine/text/plural.ts'
import { writeInNotation } from '../../../protocols/dht/notation.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import { FigureHtmlBox, FigureSpaceContext } from '../../../ui/marks/FigureHtmlBox.tsx'
import { useNotation } from '../../../ui/narration/useNotation.ts'
import { useMainMoveSelector } from '../../../ui/stage/useMainMoveSelector.ts'
import { useDraggedLookup } from '../components/ring/keyDrag.tsx'
import { findCurrentWrongLookupResult } from '../model/lookupComparison.ts'
import { findFingerOfHop } from '../model/lookupPreview.ts'
import { describeWrongLookup } from '../model/wrongLookupResult.ts'
import styles from './AllFingersPanel.module.css'
import { AllFingerTables, FingerEntry, type FingerTableRow } from './AllFingerTables.tsx'
import { selectFingerMoves } from './fingerMoves.ts'
import type { AllFingersView, FingerScene } from './fingerScene.ts'

const ROW_HEIGHT = { min: 20, max: 36 } as const
/** The height of the title and the headings, and of a line of notes. The space is reserved, so that rows hold still. */
const RESERVED_HEIGHT = { head: 72, note: 22 } as const
/** A narrower panel needs a third line for its notes. */
const MIN_WIDTH_FOR_TWO_NOTES = 480
const COLUMN_WIDTH = { node: 52, minForFullHeading: 62 } as const

const CHIP_STYLES = { member: 'plain', joining: 'joining', down: 'down', left: 'faint' } as const

/** Says which tables of a large ring are listed. */
function describeExcerpt({ excerpt, tables, hidesTruth, hops }: AllFingersView, hasSelection: boolean): string {
  if (excerpt === undefined) return ''
  const total = formatWithSeparators(excerpt.total)
  if (hidesTruth) return excerpt.omitted > 0 ? `Only ${tables.length} of the ${total} tables are listed.` : ''
  if (tables.length === 0)
    return `None of the ${total} tables has a stale or changed entry. Select a node to see its table.`
  const extra =
    hops.length > 0 ? ', and those that the lookup uses' : hasSelection ? ', and the selected node’s table' : ''
  const omitted =
    excerpt.omitted > 0 ? ` This list omits ${formatCountWithSeparators(excerpt.omitted, 'such table')}.` : ''
  return `Of ${total} tables, only those with a stale, empty or changed entry are listed${extra}.${omitted}`
}

/** Scrolls the table to the entry that the step is about, whenever that is another entry. */
function useScrollToMarkedEntry(scroller: RefObject<HTMLElement | null>): void {
  const shown = useRef<Element>(undefined)
  useLayoutEffect(() => {
    const box = scroller.current
    const entry = MARKED_ENTRIES.map((selector) => box?.querySelector(selector)).find(Boolean) ?? undefined
    const cell = entry === shown.current ? undefined : entry?.closest('td')
    shown.current = entry
    if (!box || !cell) return
    // `scrollIntoView` would also scroll the page.
    const left = cell.offsetLeft + (cell.offsetWidth - box.clientWidth) / 2
    box.scrollTo({ left, top: cell.offsetTop + (cell.offsetHeight - box.clientHeight) / 2 })
  })
}

const MARKED_ENTRIES = ['[data-value-is]', '[data-followed-finger]', '[data-changed-finger]', '[data-stale-finger]']

/** The view "All finger tables", with the notes that explain its marks. */
export function AllFingersPanel({ scene }: { readonly scene: FingerScene }): ReactElement | undefined {
  const { allFingers: view, config, clicked, frame } = scene
  const { formatNode } = useNotation()
  const dragged = useDraggedLookup()
  const scroller = useRef<HTMLElement>(null)
  useScrollToMarkedEntry(scroller)
  useMainMoveSelector(selectFingerMoves)
  if (view === undefined) return undefined
  const { rect, tables, movedRanges, incomplete } = view
  const hops = dragged?.hops ?? view.hops
  const rows = tables.map(({ id, status, fingers }): FingerTableRow => {
    const hop = hops.find(({ from }) => from === id)
    const index = hop && findFingerOfHop(hop)
    // The node may have repaired the finger since the hop.
    const followed = index !== undefined && fingers[index]?.node === hop?.next ? index : undefined
    const isShaded = id === clicked || followed !== undefined || fingers.some(({ old }) => old !== undefined)
    return { id, tone: CHIP_STYLES[status], fingers, followed, isShaded }
  })
  const stale = tables.flatMap(({ fingers }) => fingers).find(({ isStale }) => isStale)
  const excerpt = describeExcerpt(view, clicked !== undefined)
  const wrongResult = findCurrentWrongLookupResult(frame)
  const noteLines = (rect.width < MIN_WIDTH_FOR_TWO_NOTES ? 3 : 2) + (view.excerpt ? 2 : 0)
  const free = rect.height - RESERVED_HEIGHT.head - noteLines * RESERVED_HEIGHT.note
  const rowHeight = clamp(Math.floor(free / Math.max(1, rows.length)), ROW_HEIGHT.min, ROW_HEIGHT.max)
  const isNarrow = (rect.width - COLUMN_WIDTH.node) / config.bits < COLUMN_WIDTH.minForFullHeading
  return (
    <FigureSpaceContext value={scene.textSpace}>
      <FigureHtmlBox
        rect={rect}
        className={styles.panel}
        style={{ '--row-height': `${rowHeight}px` } as CSSProperties}
        data-all-fingers
      >
        <h2>All finger tables</h2>
        {rows.length > 0 && (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll this region
          <section ref={scroller} className={styles.scroller} tabIndex={0} aria-label="All finger tables">
            <AllFingerTables
              {...{ rows, formatNode }}
              bits={config.bits}
              firstFinger={config.firstFinger ?? 0}
              columns={isNarrow ? 'narrow' : 'offsets'}
              hasSelectableNodes={scene.toggles.table}
            />
          </section>
        )}
        <div className={styles.notes}>
          {wrongResult && (
            <p className={styles.wrong} role="status" data-wrong-answer={wrongResult.key}>
              {writeInNotation(describeWrongLookup(wrongResult), config.notation)}
            </p>
          )}
          {view.hasHalfDistances && <p>A hop with correct fingers gets at least halfway to the key’s predecessor.</p>}
          {movedRanges.length > 0 && !view.hasHalfDistances && (
            <p>
              Only a finger that {incomplete.length > 0 && 'is empty or '}starts in
              {movedRanges.map(({ from, to }, i) => (
                <Fragment key={from}>
                  {i === 0 ? ' ' : ' or '}
                  <span className={styles.range}>{`(${from}, ${to}]`}</span>
                </Fragment>
              ))}{' '}
              must change.
            </p>
          )}
          {stale && (
            <p className={styles.key} aria-hidden="true">
              <FingerEntry finger={{ node: stale.node, isStale: true }} formatNode={formatNode} /> A dashed entry is
              stale.
            </p>
          )}
          {excerpt && <p>{excerpt}</p>}
        </div>
      </FigureHtmlBox>
    </FigureSpaceContext>
  )
}
