import { type MouseEvent, type PointerEvent, type ReactNode, use, useEffect, useRef, useState } from 'react'
import { nodeInSentence, say } from '../../../../narration/sentence.ts'
import type { ChordActionInput } from '../../../../protocols/chord/config.ts'
import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import { toFigurePoint } from '../../../../scene/graphics/figureSpace.ts'
import { distance, type Point } from '../../../../scene/graphics/geometry.ts'
import { ringPointAtId } from '../../../../scene/graphics/ringGeometry.ts'
import { paintShape } from '../../../../scene/graphics/tones.ts'
import { performAction } from '../../../../store/session/performAction.ts'
import { listenToWindow } from '../../../../ui/dom/listenToWindow.ts'
import { getPointerPosition } from '../../../../ui/dom/pointerPosition.ts'
import type { HtmlElementRef } from '../../../../ui/hooks/useElementSize.ts'
import { FigureSpaceContext } from '../../../../ui/marks/FigureHtmlBox.tsx'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import type { DragBehavior } from '../../../../ui/stage/drag/dragBehavior.ts'
import { CircleAtPoint } from '../../../dht/CircleAtPoint.tsx'
import { findAdjacentId, findIdNearPoint, GHOST_NODE_RADIUS, layOutGhostNode } from '../../layout/gestureShapes.ts'
import { type ChordRingShapes, findRingNodeAtPoint } from '../../layout/ringShapes.ts'
import { RingCaptions } from './RingAnnotations.tsx'

export const NEW_NODE_GRIP = 'new-node'

/** A click this close to the ring is on the ring, and a click this close to the ghost node is on that node. */
const REACH = 22

/** Returns the action that adds a node at an identifier, or undefined if the user cannot add a node there. */
export type AddNodeActionFinder = (id: DhtId) => ChordActionInput | undefined

const isOnNodeOrGrip = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest('[data-node], [data-grip]') !== null

function GhostNode({ shapes, id, text }: { shapes: ChordRingShapes; id: DhtId; text: string }) {
  const { at, captions } = layOutGhostNode(shapes, id, text)
  return (
    <g pointerEvents="none" data-ghost-node={id}>
      <CircleAtPoint {...paintShape('joining', 2)} strokeDasharray="5 3.5" at={at} r={GHOST_NODE_RADIUS} />
      <FigureText {...at} text="+" size={20} weight={600} tone="joining" anchor="middle" />
      <RingCaptions captions={captions} headingSize={shapes.viewport.layout.sizes.text} />
    </g>
  )
}

interface ClickableRingProps {
  box: HtmlElementRef
  shapes: ChordRingShapes
  findAction: AddNodeActionFinder
  /** Whether a mouse needs only one click. A touch always needs two, because it cannot see the ghost node before. */
  addsAtOnce: boolean
  /** The ring figure. It is not rendered again when the ghost node moves. */
  children: ReactNode
}

/** Shows a ghost node under the pointer, and adds that node on a click. */
export function ClickableRing({ box, shapes, findAction, addsAtOnce, children }: ClickableRingProps) {
  const { layout } = shapes.viewport
  const space = use(FigureSpaceContext)
  const [hovered, setHovered] = useState<DhtId>()
  /** The identifier that a first click has chosen. */
  const [pinned, setPinned] = useState<DhtId>()
  const [isTouch, setIsTouch] = useState(false)
  const group = useRef<SVGGElement>(null)
  useEffect(() => {
    if (pinned === undefined) return
    return listenToWindow(
      {
        pointerdown({ target }) {
          if (!group.current?.contains(target as Node) || isOnNodeOrGrip(target)) setPinned(undefined)
        },
        keydown: () => setPinned(undefined),
      },
      { capture: true },
    )
  }, [pinned])

  const pointOf = ({ clientX, clientY }: MouseEvent): Point =>
    toFigurePoint(space, getPointerPosition({ currentTarget: box.current as HTMLElement, clientX, clientY }))
  function findFreeId(event: MouseEvent): DhtId | undefined {
    const point = pointOf(event)
    if (isOnNodeOrGrip(event.target)) return undefined
    if (findRingNodeAtPoint(shapes, point) !== undefined) return undefined
    if (pinned !== undefined && distance(point, ringPointAtId(layout, pinned)) <= REACH) return pinned
    const id = findIdNearPoint(layout, point, REACH)
    return id !== undefined && findAction(id) ? id : undefined
  }
  function hover(event: PointerEvent): void {
    if (event.pointerType === 'touch') return
    const id = event.buttons === 0 ? findFreeId(event) : undefined
    setHovered(id)
    if (event.buttons === 0 && id !== pinned) setPinned(undefined)
  }
  function click(event: MouseEvent): void {
    const id = findFreeId(event)
    const action = id !== undefined && (id === pinned || (addsAtOnce && !isTouch)) ? findAction(id) : undefined
    setPinned(action ? undefined : id)
    if (action) performAction(action)
  }

  const id = pinned ?? hovered
  const isShown = id !== undefined && findAction(id) !== undefined
  const text = pinned === undefined ? `Add node ${id}` : `${isTouch ? 'Tap' : 'Click'} again to add node ${id}`
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: `RingKeyboardHandles` has the same gesture for the keyboard
    <g
      ref={group}
      cursor={isShown ? 'pointer' : undefined}
      onPointerDown={({ pointerType }) => setIsTouch(pointerType === 'touch')}
      onPointerMove={hover}
      onPointerLeave={() => setHovered(undefined)}
      onClick={click}
    >
      <CircleAtPoint
        fill="none"
        pointerEvents="stroke"
        strokeWidth={2 * REACH}
        at={layout.centre}
        r={layout.radius}
        data-ring-track
      />
      {children}
      {isShown && <GhostNode {...{ shapes, id, text }} />}
    </g>
  )
}

/** Returns the behavior for choosing a new node's identifier with the arrow keys. */
export function createNewNodeDragBehavior(
  shapes: ChordRingShapes,
  start: DhtId,
  findAction: AddNodeActionFinder,
): DragBehavior<DhtId> {
  const { layout } = shapes.viewport
  return {
    title: 'Place a new node on the ring',
    start,
    targetAt: ({ to }) => findIdNearPoint(layout, to, REACH) ?? start,
    adjacentTarget: (id, direction) => findAdjacentId(layout, id, direction),
    preview(id) {
      const action = findAction(id)
      return {
        description: action
          ? say`Press Enter to add node ${nodeInSentence(id)}, or move it with the arrow keys.`
          : say`You cannot add a node at identifier ${id}. Move on with the arrow keys.`,
        actions: action ? [action] : [],
        ghost: <GhostNode shapes={shapes} id={id} text={action ? `Add node ${id}` : ''} />,
      }
    },
  }
}
