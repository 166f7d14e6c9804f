import { use, useEffect, useEffectEvent, useRef, useState } from 'react'
import type { Address } from '../../../engine/kernel/role.ts'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import { toSvgTransform } from '../../../scene/graphics/figureSpace.ts'
import type { MessageDrawingModel } from '../../../scene/graphics/messagePlacement.ts'
import type { MessageTravelPath } from '../../../scene/graphics/travelPath.ts'
import { getVisibleRun } from '../../../store/activeLayer.ts'
import { cancelDrag, type DraggableItem, useDragStore } from '../../../store/dragStore.ts'
import { validateChallengeActions } from '../../../store/session/allowedMoves.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { useLoadedRun } from '../../../store/session/session.ts'
import { useView } from '../../../store/view.ts'
import { listenToWindow } from '../../dom/listenToWindow.ts'
import type { HtmlElementRef } from '../../hooks/useElementSize.ts'
import { useStableValue } from '../../hooks/useStableValue.ts'
import { FigureSpaceContext } from '../../marks/FigureHtmlBox.tsx'
import type { DragBehavior, DragBehaviorFactory, DropPreview } from './dragBehavior.ts'
import styles from './FigureDragController.module.css'
import { MoveWithoutDraggingToolbar } from './MoveWithoutDraggingToolbar.tsx'
import { createMessageDragBehavior } from './messageDragBehavior.tsx'
import { useFigureDrag } from './useFigureDrag.ts'

const KEY_DIRECTIONS: Readonly<Record<string, -1 | 1>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }
/** The number of positions that an arrow key moves while Shift is held. */
const SHIFT_STEPS = 10
/** Nobody can read a sentence that changes in every frame, and laying it out takes longer than drawing the preview. */
const MIN_SENTENCE_ms = 300

/** While an item is being moved, the arrow keys, Enter and Escape control that item instead of the run. */
function useDragKeys(move: (side: -1 | 1) => void, drop: () => void): void {
  const handleKeyDown = useEffectEvent((event: KeyboardEvent) => {
    const target = event.target as Element
    if (event.altKey || event.ctrlKey || event.metaKey || target.closest('dialog, [role=menu]')) return
    const side = KEY_DIRECTIONS[event.key]
    if (side !== undefined) for (let i = 0; i < (event.shiftKey ? SHIFT_STEPS : 1); i++) move(side)
    else if (event.key === 'Escape') cancelDrag()
    else if (event.key === 'Enter' && target.closest('button, a') === null) drop()
    else return
    event.preventDefault()
    event.stopPropagation()
  })
  useEffect(() => listenToWindow({ keydown: (event) => handleKeyDown(event) }, { capture: true }), [])
}

interface DragSurfaceProps {
  box: HtmlElementRef
  messages: readonly MessageDrawingModel<MessageTravelPath>[]
  getDragBehavior: DragBehaviorFactory | undefined
  nodeAt(event: PointerEvent): Address | undefined
  onDragStart(): void
}

/** Lets the user drag the messages of a figure and any other items that the lab makes draggable. */
export function FigureDragController({ box, messages, getDragBehavior, nodeAt, onDragStart }: DragSurfaceProps) {
  const dragged = useDragStore((drag) => drag.item)
  const findBehavior: DragBehaviorFactory = (item) => {
    const opened = getVisibleRun()
    return 'message' in item
      ? opened && createMessageDragBehavior(opened, item.message, messages)
      : getDragBehavior?.(item)
  }
  useFigureDrag(
    box,
    (event) => {
      const item = findDraggable(event.target as Element, nodeAt(event))
      return item && findBehavior(item) && item
    },
    (item, pull) => {
      const behavior = findBehavior(item)
      commitDrop(behavior?.preview(behavior.targetAt(pull)))
    },
  )
  const notifyDragStart = useEffectEvent(onDragStart)
  useEffect(() => {
    if (dragged !== undefined) notifyDragStart()
  }, [dragged])
  const behavior = dragged && findBehavior(dragged)
  return behavior && <ActiveDrag key={JSON.stringify(dragged)} behavior={behavior} box={box} />
}

function findDraggable(target: Element, node: Address | undefined): DraggableItem | undefined {
  const { message, grip } = target.closest<SVGElement>('[data-message], [data-grip]')?.dataset ?? {}
  if (message !== undefined) return { message: Number(message) }
  if (grip !== undefined) return { grip }
  return node === undefined ? undefined : { node }
}

function commitDrop(preview: DropPreview | undefined): void {
  cancelDrag()
  if (preview !== undefined && preview.actions.length > 0) performAction(preview.actions)
  preview?.onDrop?.()
}

function ActiveDrag({ behavior, box }: { behavior: DragBehavior; box: HtmlElementRef }) {
  const pull = useDragStore((drag) => drag.gesture)
  const opened = useLoadedRun()
  const space = use(FigureSpaceContext)
  const say = useView((view) => view.overrideNarration)
  const [target, setTarget] = useState(behavior.start)
  const preview = behavior.preview(pull ? behavior.targetAt(pull) : target, pull?.to)
  const [refusal] = opened && preview.actions.length > 0 ? validateChallengeActions(opened, preview.actions) : []
  const says = useStableValue(refusal ? [refusal.text] : preview.description, areEqualAsJson)
  const lastSaid_ms = useRef(Number.NEGATIVE_INFINITY)
  useEffect(() => {
    const show = () => {
      lastSaid_ms.current = performance.now()
      say(says)
    }
    const timer = setTimeout(show, lastSaid_ms.current + MIN_SENTENCE_ms - performance.now())
    return () => clearTimeout(timer)
  }, [say, says])
  // Clearing the sentence between two previews would render the whole page again.
  useEffect(() => () => say(undefined), [say])
  const move = (side: -1 | 1) => setTarget((old: unknown) => behavior.adjacentTarget(old, side))
  useDragKeys(move, () => commitDrop(preview))
  return (
    <>
      <svg className={styles.ghost} aria-hidden="true" data-held data-refused={refusal && true}>
        <g transform={toSvgTransform(space)}>{preview.ghost}</g>
      </svg>
      {pull === undefined && (
        <MoveWithoutDraggingToolbar
          title={behavior.title}
          box={box}
          onMove={move}
          onApply={() => commitDrop(preview)}
        />
      )}
    </>
  )
}
