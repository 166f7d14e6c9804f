import { ChevronDown, X } from 'lucide-react'
import { DropdownMenu } from 'radix-ui'
import { useLayoutEffect, useRef } from 'react'
import type { Address } from '../../../engine/kernel/role.ts'
import { distance, type PixelRect, type Point, padRect, rectsOverlap } from '../../../scene/graphics/geometry.ts'
import { holdClock } from '../../../store/clock/clockState.ts'
import { BREAKPOINTS } from '../../breakpoints.ts'
import { getCssZoom, getElementRectInViewport } from '../../dom/cssZoom.ts'
import { listenToWindow } from '../../dom/listenToWindow.ts'
import { useMediaQuery } from '../../hooks/useMediaQuery.ts'
import { isCrashMenuItem, MenuContent, type MenuItem, MenuItemRows } from '../../menus/ContextMenu.tsx'
import type { StageState } from '../useStage.ts'
import { measureObstacles, measureSelectedNode, measureSiblings } from './measureObstacles.ts'
import { findLeaderLine, isBeside, placeBeside } from './placeBeside.ts'
import styles from './SelectionActions.module.css'
import { useCloseSelectionActions } from './useCloseSelectionActions.ts'
import { useToolbarKeys } from './useToolbarKeys.ts'

const MAX_BUTTONS = 3
/** The distance that the buttons keep from the edges of the stage, in pixels. */
const STAGE_MARGIN = 6
/** A row is the usual form, so a column must save at least this much of the cost that `placeBeside` computes. */
const COLUMN_COST = 1500

interface Arrangement {
  readonly isColumn: boolean
  /** In a crowded figure, the free space may be beside another node, so the buttons must name their own node. */
  readonly isDistant: boolean
}

interface SelectionActionsProps {
  stage: Pick<StageState, 'box' | 'size'>
  node: Address
  /** In viewport pixels. Undefined if the user pressed Enter, and the first button then gets the focus. */
  clicked: Point | undefined
  title: string
  /** Set this if the actions belong to a node around the selected one. Distant buttons always show the title. */
  showsTitle: boolean
  items: readonly MenuItem[]
  onClose(): void
}

/** The actions of the selected node: buttons beside the node or, on a phone, a sheet below the figure. */
export function SelectionActions({ stage, node, clicked, title, showsTitle, items, onClose }: SelectionActionsProps) {
  const { box, size } = stage
  const bar = useRef<HTMLDivElement>(null)
  const isSheet = useMediaQuery(BREAKPOINTS.phone)
  const closingItems = items.map((item) => ({
    ...item,
    run() {
      onClose()
      item.run()
    },
  }))
  const primary = closingItems.filter(({ isPrimary }) => isPrimary)
  // A task may have removed every primary item, and a lone More button would hide its moves.
  const buttons = (primary.length > 0 ? primary : closingItems).slice(0, MAX_BUTTONS)
  const rest = closingItems.filter((item) => !buttons.includes(item))
  // A sheet is far from its node, but a full row of buttons leaves no space for the title.
  const needsTitle = showsTitle || (isSheet && items.length < MAX_BUTTONS)
  const labels = items.map(({ label }) => label).join()
  useLayoutEffect(holdClock, [])
  useCloseSelectionActions(bar, onClose)
  useToolbarKeys(bar, box, clicked === undefined)
  // biome-ignore lint/correctness/useExhaustiveDependencies: the stage's size and the labels change what is measured
  useLayoutEffect(() => {
    const [element, figure] = [bar.current, box.current]
    if (element === null || figure === null) return
    const place = () =>
      moveTo(element, isSheet ? placeSheet(element, figure) : placeButtons(element, figure, node, clicked))
    place()
    return isSheet ? listenToWindow({ scroll: place }, { capture: true }) : undefined
  }, [box, size, labels, node, clicked, isSheet])
  return (
    <div
      ref={bar}
      className={`${styles.bar} ${isSheet ? styles.sheet : ''}`}
      role="toolbar"
      aria-label={`Actions: ${title}`}
      data-selection-actions
      data-control
    >
      <span className={`${styles.title} ${needsTitle ? '' : styles.optional}`}>{title}</span>
      {buttons.map((item, index) => (
        <button
          key={`${index} ${item.label}`}
          type="button"
          title={item.hint}
          disabled={item.disabled}
          data-crash={isCrashMenuItem(item) || undefined}
          onClick={item.run}
        >
          {item.label}
        </button>
      ))}
      {rest.length > 0 && (
        <DropdownMenu.Root modal={false}>
          <DropdownMenu.Trigger>
            More
            <ChevronDown size="1em" />
          </DropdownMenu.Trigger>
          <MenuContent align="end">
            <MenuItemRows items={rest} />
          </MenuContent>
        </DropdownMenu.Root>
      )}
      {isSheet && (
        <button type="button" className={styles.close} aria-label="Close" onClick={onClose}>
          <X size={18} />
        </button>
      )}
    </div>
  )
}

function placeSheet(sheet: Element, figure: Element): Point {
  const lowest = window.innerHeight - getElementRectInViewport(sheet).height
  // The card of beliefs lies below the figure, and the sheet must not cover it.
  const area = figure.closest('[data-figure]') ?? figure
  return { x: 0, y: Math.min(getElementRectInViewport(area).bottom, lowest) }
}

function placeButtons(bar: HTMLElement, figure: Element, node: Address, clicked: Point | undefined): Point {
  const anchor = measureSelectedNode(figure, node, clicked)
  const bounds = padRect(getElementRectInViewport(figure), -STAGE_MARGIN)
  const siblings = measureSiblings(figure, anchor)
  const obstacles = [...measureObstacles(figure.parentElement ?? figure, bar), ...siblings]
  const arrange = ({ isColumn, isDistant }: Arrangement) => {
    bar.toggleAttribute('data-column', isColumn)
    bar.toggleAttribute('data-distant', isDistant)
  }
  const tryArrangement = (arrangement: Arrangement) => {
    arrange(arrangement)
    return { ...arrangement, ...placeBeside(anchor, getElementRectInViewport(bar), bounds, obstacles) }
  }
  const placeAs = (isColumn: boolean) => {
    const withoutTitle = tryArrangement({ isColumn, isDistant: false })
    const isClear = isBeside(withoutTitle.box, anchor) && !siblings.some((one) => rectsOverlap(one, withoutTitle.box))
    return isClear ? withoutTitle : tryArrangement({ isColumn, isDistant: true })
  }
  const row = placeAs(false)
  const column = row.cost > COLUMN_COST ? placeAs(true) : undefined
  const best = column && column.cost + COLUMN_COST < row.cost ? column : row
  arrange(best)
  pointAt(bar, best.box, anchor)
  return best.box
}

/** Draws a line from the buttons to their node. The style sheet reads these properties. */
function pointAt(bar: HTMLElement, box: PixelRect, anchor: PixelRect): void {
  const [{ from, to }, zoom] = [findLeaderLine(box, anchor), getCssZoom(bar)]
  bar.style.setProperty('--leader-x', `${(from.x - box.x) / zoom}px`)
  bar.style.setProperty('--leader-y', `${(from.y - box.y) / zoom}px`)
  bar.style.setProperty('--leader-length', `${distance(from, to) / zoom}px`)
  bar.style.setProperty('--leader-angle', `${Math.atan2(to.y - from.y, to.x - from.x)}rad`)
}

/** Moves an element to a point in viewport pixels, whichever ancestor it is positioned in. */
function moveTo(element: HTMLElement, { x, y }: Point): void {
  element.style.translate = 'none'
  const [from, zoom] = [getElementRectInViewport(element), getCssZoom(element)]
  element.style.translate = `${(x - from.x) / zoom}px ${(y - from.y) / zoom}px`
}
