import {
  type KeyboardEvent,
  type MouseEvent,
  type PointerEvent,
  type ReactNode,
  type TouchEvent,
  use,
  useRef,
  useState,
} from 'react'
import { createPortal } from 'react-dom'
import type { MessageId } from '../../engine/kernel/instruction.ts'
import type { Address } from '../../engine/kernel/role.ts'
import { findById } from '../../engine/text/collections.ts'
import { type FigureSpace, SCREEN_SPACE, toFigurePoint, toSvgTransform } from '../../scene/graphics/figureSpace.ts'
import type { Point } from '../../scene/graphics/geometry.ts'
import type { MessageDrawingModel } from '../../scene/graphics/messagePlacement.ts'
import type { MessageTravelPath } from '../../scene/graphics/travelPath.ts'
import { isEmbedded } from '../../store/embedded.ts'
import { useIsPresenting, useView } from '../../store/view.ts'
import { getElementRectInViewport } from '../dom/cssZoom.ts'
import { getPointerPosition } from '../dom/pointerPosition.ts'
import { FigureSpaceContext } from '../marks/FigureHtmlBox.tsx'
import { ContextMenu, type MenuItem } from '../menus/ContextMenu.tsx'
import { useHandleRequestToOpenMenu } from '../menus/useHandleRequestToOpenMenu.ts'
import { VERTICAL_ARROW_DIRECTIONS } from '../verticalArrowKeys.ts'
import { AnimatedMessages } from './AnimatedMessages.tsx'
import type { DragBehaviorFactory } from './drag/dragBehavior.ts'
import { FigureDragController } from './drag/FigureDragController.tsx'
import { type FigureViews, ViewSwitch } from './figureViews.tsx'
import { HoldStillDuringAnimation } from './HoldStillDuringAnimation.tsx'
import { MessageMenu } from './MessageMenu.tsx'
import { FigureViewSwitchContext, RunPageActionsContext } from './runPageActions.ts'
import styles from './StageFigure.module.css'
import { NodeMenusInStackLayerContext } from './stackLayerContext.ts'
import { type HighlightSubject, useHighlightSubject } from './useHighlightSubject.ts'
import type { OutcomeMoment } from './useOutcomeMoment.ts'
import { useSearchableFigure } from './useSearchableFigure.ts'
import type { StageState } from './useStage.ts'

const LONG_PRESS_ms = 500

type PointerInfo = Pick<globalThis.MouseEvent, 'target' | 'clientX' | 'clientY'>

const pointOf = ({ clientX, clientY }: PointerInfo): Point => ({ x: clientX, y: clientY })
const isOnMessage = (target: EventTarget | null): boolean => (target as Element).closest('[data-message]') !== null

/** A node and the nodes that are drawn around it, the outermost first. Empty for the background. */
type NestedNodes = readonly Address[]

type OpenMenu = { readonly at: Point; readonly instruction?: string } & (
  | { readonly nodes: NestedNodes }
  | { readonly message: MessageId }
)

/**
 * The stage of every lab. It draws the static figure and the moving messages as two SVG elements, or else shows the
 * table view.
 * It also provides the node and message menus.
 *
 * An element with `data-node` is a node. A click selects the node, and a click on the background clears the selection.
 * A second click, a right click or a long press opens the node's menu. The figure is a single tab stop: the up and down
 * arrows select a node, and Enter opens its menu. A node inside another, such as a block in a datanode, opens the menu
 * of the outer node, with its own items added.
 */
export function StageFigure({
  stage,
  label,
  ids,
  moment,
  overlay,
  menuTitle = (id) => `Node ${id}`,
  menuOf,
  staticShapes,
  messages = [],
  space = SCREEN_SPACE,
  tableView,
  emptyText,
  actions,
  views,
  figureClass = '',
  subject,
  background,
  nodeUnder,
  onHover,
  getDragBehavior,
  children,
}: {
  /** The result of `useStage`. */
  stage: StageState
  /** The accessible name of the figure, such as "Ring of 8 nodes". */
  label: string
  /** The nodes, in the order in which the arrow keys select them. */
  ids: readonly Address[]
  /** From `useOutcomeMoment`. */
  moment?: OutcomeMoment | undefined
  /** Marks that lie over the figure, such as `PartitionOutlines`. */
  overlay?: ReactNode
  menuTitle?: (id: Address) => string
  /** Returns the menu items that are currently available for a node. */
  menuOf(id: Address): readonly MenuItem[]
  /** The SVG content that does not move during a step. */
  staticShapes: ReactNode
  messages: readonly MessageDrawingModel<MessageTravelPath>[] | undefined
  /** The coordinates of the shapes, the messages and all points that are passed to the lab. */
  space?: FigureSpace
  /** The table that replaces the figure while the table view is on. */
  tableView: ReactNode
  /** The text to show when there is nothing to draw. */
  emptyText?: string
  /** An `ActionBar`, which the run page shows beside the narration. */
  actions: ReactNode
  views?: FigureViews | undefined
  /** An extra CSS class for the container element. */
  figureClass?: string
  subject?: HighlightSubject | false | undefined
  /** HTML content that is rendered behind the figure. */
  background?: ReactNode
  /** Returns the node at a point. Needed when nodes are painted on a canvas and have no DOM elements. */
  nodeUnder?: (at: Point) => Address | undefined
  /** Called with the node under the pointer, or undefined. Only needed when nodes are painted on a canvas. */
  onHover?: (id: Address | undefined) => void
  /** Defines how items other than messages are dragged. */
  getDragBehavior?: DragBehaviorFactory
  /** Additional content on the stage. */
  children?: ReactNode
}) {
  const select = useView((view) => view.select)
  const { box, size, chosen, selected, toggles } = stage
  const presenting = useIsPresenting()
  useHighlightSubject(box, subject)
  const layer = use(NodeMenusInStackLayerContext)
  const { target, opensMenuOnFirstClick } = use(RunPageActionsContext)
  const [menu, setMenu] = useState<OpenMenu>()
  // A click also focuses the figure, but only keyboard users need to see the focus ring.
  const [clicked, setClicked] = useState(false)
  const itemsOf = (nodes: NestedNodes) => nodes.flatMap((node) => layer?.menuOf(node) ?? menuOf(node))
  useSearchableFigure(stage, ids, menuTitle, (node) => itemsOf([node]))
  const openNodes = (nodes: NestedNodes, at: Point) => {
    select(nodes.at(-1))
    if (!isEmbedded && (layer === undefined || itemsOf(nodes).length > 0)) setMenu({ nodes, at })
  }
  const openSelectedNode = (node: Address, figure: HTMLElement) => {
    const around = listNodesAround(findShape(figure, 'node', node), ids)
    openNodes(around.length > 0 ? around : [node], getMenuPosition(figure, 'node', node))
  }
  const openMessage = (message: MessageId, at: Point) => {
    if (!isEmbedded) setMenu({ message, at })
  }
  const closeMenu = () => setMenu(undefined)
  const nodesAt = ({ target, clientX, clientY }: PointerInfo): NestedNodes => {
    if (nodeUnder === undefined || box.current === null) return listNodesAround(target as Element, ids)
    if (isOnMessage(target)) return []
    const node = nodeUnder(toFigurePoint(space, getPointerPosition({ currentTarget: box.current, clientX, clientY })))
    return node === undefined ? [] : [node]
  }
  const nodeAt = (event: PointerInfo) => nodesAt(event).at(-1)
  const press = useLongPress(nodesAt, openNodes)
  useHandleRequestToOpenMenu((request) => {
    if (box.current === null || 'line' in request) return false
    const { instruction } = request
    if ('message' in request) {
      setMenu({ message: request.message, at: getMenuPosition(box.current, 'message', request.message), instruction })
      return true
    }
    const node = request.nodes.find((node) => ids.includes(node)) ?? ids[0]
    if (node === undefined) return false
    select(node)
    setMenu({ nodes: [node], at: getMenuPosition(box.current, 'node', node), instruction })
    return true
  })
  const transform = toSvgTransform(space)
  return (
    <FigureSpaceContext value={space}>
      {' '}
      <div className={styles.stage} data-moment={moment && (moment.isShown ? 'earlier' : 'end')}>
        {moment && (
          <p className={styles.moment}>
            <span>Shown: {moment.isShown ? moment.subject : 'the end of the run'}</span>
            <button type="button" onClick={moment.toggle}>
              Show {moment.isShown ? 'the end' : moment.subject}
            </button>
          </p>
        )}
        <div
          ref={box}
          className={`${styles.figure} ${clicked ? styles.clicked : ''} ${figureClass}`}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: the drawing is one tab stop; up and down choose a node in it
          tabIndex={0}
          role="group"
          aria-label={`${label}. Use the up and down arrow keys to select a node, and Enter to open its menu.`}
          onKeyDown={(event) => handleSelectionKey(event, ids, chosen ?? selected, select, openSelectedNode)}
          onClick={(event: MouseEvent) => {
            const node = nodeAt(event)
            // A click on the selected node opens its menu. A click on the background clears the selection.
            if (node === undefined) {
              if (!isOnMessage(event.target)) select(undefined)
            } else if (node === chosen || opensMenuOnFirstClick) openNodes(nodesAt(event), pointOf(event))
            else select(node)
          }}
          onContextMenu={(event: MouseEvent) => {
            const nodes = nodesAt(event)
            if (nodes.length === 0) return
            event.preventDefault()
            openNodes(nodes, pointOf(event))
          }}
          onPointerDownCapture={() => setClicked(true)}
          onBlur={() => setClicked(false)}
          onPointerLeave={() => onHover?.(undefined)}
          {...press}
          onPointerMove={(event: PointerEvent) => {
            press.onPointerMove()
            // Ignore hovering during a drag, when the figure moves under the pointer.
            if (event.buttons === 0) onHover?.(nodeAt(event))
          }}
        >
          {size && !toggles.table && (
            <>
              {background}
              <svg width={size.width} height={size.height} aria-hidden="true">
                <g transform={transform}>{staticShapes}</g>
              </svg>
              <svg data-moving className={styles.moving} width={size.width} height={size.height} aria-hidden="true">
                <g transform={transform}>
                  <AnimatedMessages messages={messages} onOpen={openMessage} />
                </g>
              </svg>
            </>
          )}
          {toggles.table && tableView}
          {emptyText !== undefined && <p className={styles.empty}>{emptyText}</p>}
        </div>
        {size && !toggles.table && overlay}
        {/* In presenter mode, the table view fills the stage, so hide the lab's cards, which would cover it. */}
        {!(presenting && toggles.table) && children}
        {!isEmbedded && (
          <FigureDragController
            box={box}
            messages={toggles.table ? [] : messages}
            getDragBehavior={layer ? undefined : getDragBehavior}
            nodeAt={nodeAt}
            onDragStart={closeMenu}
          />
        )}
        {target &&
          createPortal(
            // The switch names the view on screen, so it does not wait for the end of an animation.
            <FigureViewSwitchContext value={views && !opensMenuOnFirstClick && <ViewSwitch {...{ views, toggles }} />}>
              <HoldStillDuringAnimation>{actions}</HoldStillDuringAnimation>
            </FigureViewSwitchContext>,
            target,
          )}
        {menu && 'nodes' in menu && (
          <ContextMenu
            at={menu.at}
            title={menuTitle(menu.nodes[0] as Address)}
            instruction={menu.instruction}
            items={itemsOf(menu.nodes)}
            onClose={closeMenu}
          />
        )}
        {menu && 'message' in menu && (
          <MessageMenu {...menu} followableWords={findById(messages, menu.message)?.words} onClose={closeMenu} />
        )}
      </div>
    </FigureSpaceContext>
  )
}

function handleSelectionKey(
  event: KeyboardEvent<HTMLElement>,
  ids: readonly Address[],
  selected: Address | undefined,
  select: (id: Address) => void,
  openMenu: (id: Address, figure: HTMLElement) => void,
): void {
  const move = VERTICAL_ARROW_DIRECTIONS[event.key] ?? 0
  if (move !== 0 && ids.length > 0) {
    event.preventDefault()
    const selectedIndex = selected === undefined ? -1 : ids.indexOf(selected)
    select(ids[(selectedIndex + move + ids.length) % ids.length] as Address)
  } else if ((event.key === 'Enter' || event.key === 'ContextMenu') && selected !== undefined) {
    event.preventDefault()
    openMenu(selected, event.currentTarget)
  }
}

function listNodesAround(element: Element | null, ids: readonly Address[]): NestedNodes {
  const shape = element?.closest('[data-node]')
  if (!shape) return []
  const outer = listNodesAround(shape.parentElement, ids)
  const text = shape.getAttribute('data-node')
  const node = ids.find((id) => String(id) === text)
  return node === undefined || outer.includes(node) ? outer : [...outer, node]
}

const findShape = (figure: HTMLElement, kind: 'node' | 'message', id: Address): Element | null =>
  figure.querySelector(`[data-${kind}="${CSS.escape(String(id))}"]`)

/**
 * Returns where a menu opens: the bottom right corner of the node or message, or the center of the figure if it is not
 * drawn.
 */
function getMenuPosition(figure: HTMLElement, kind: 'node' | 'message', id: Address): Point {
  const shape = findShape(figure, kind, id)
  const { left, top, right, bottom } = getElementRectInViewport(shape ?? figure)
  return shape ? { x: right, y: bottom } : { x: (left + right) / 2, y: (top + bottom) / 2 }
}

/** Opens a node's menu on a long press, for browsers that fire no context menu event on touch. */
function useLongPress(nodesAt: (event: PointerInfo) => NestedNodes, open: (nodes: NestedNodes, at: Point) => void) {
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  const opened = useRef(false)
  const stop = () => clearTimeout(timer.current)
  return {
    onPointerDown(event: PointerEvent<HTMLElement>) {
      if (event.pointerType !== 'touch') return
      const nodes = nodesAt(event)
      const at = pointOf(event)
      opened.current = false
      if (nodes.length === 0) return
      timer.current = setTimeout(() => {
        opened.current = true
        open(nodes, at)
      }, LONG_PRESS_ms)
    },
    onPointerUp: stop,
    // Uses the capture phase to run before a zoomable figure consumes the touch.
    onTouchEndCapture(event: TouchEvent<HTMLElement>) {
      // Suppress the click that follows. It would move the focus and close the menu again.
      if (opened.current) event.preventDefault()
      opened.current = false
    },
    onPointerCancel: stop,
    onPointerMove: stop,
  }
}
