import { type RefObject, useEffect, useEffectEvent, useState } from 'react'
import type { Address } from '../../../engine/kernel/role.ts'
import { isSameData } from '../../../engine/record/difference.ts'
import { validateChallengeMoves } from '../../../features/challenge/allowedMoves.ts'
import type { TravelPath } from '../../../scene/graphics/travelPath.ts'
import { getVisibleRun } from '../../../store/activeLayer.ts'
import { cancelDrag, type DraggableItem, useDragStore } from '../../../store/dragStore.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { useSession } from '../../../store/session/session.ts'
import { useView } from '../../../store/view.ts'
import { useStableValue } from '../../hooks/useStableValue.ts'
import type { DrawnMessage } from '../MessageLayer.tsx'
import styles from './DragLayer.module.css'
import type { DragBehavior, DragBehaviorFactory, DropPreview } from './dragBehavior.ts'
import { MoveToolbar } from './MoveToolbar.tsx'
import { createMessageDragBehavior } from './messageDragBehavior.tsx'
import { useDragKeys } from './useDragKeys.ts'
import { useFigureDrag } from './useFigureDrag.ts'

/** Lets the user drag the messages of a figure and any other items that the lab makes draggable. */
export function DragLayer({
  box,
  messages,
  zoom,
  getDragBehavior,
  nodeAt,
  onDragStart,
}: {
  box: RefObject<HTMLElement | null>
  messages: readonly DrawnMessage<TravelPath>[]
  zoom: number
  getDragBehavior: DragBehaviorFactory | undefined
  nodeAt(event: PointerEvent): Address | undefined
  onDragStart(): void
}) {
  const dragged = useDragStore((drag) => drag.item)
  const findBehavior: DragBehaviorFactory = (item) => {
    const opened = getVisibleRun()
    return 'message' in item
      ? opened && createMessageDragBehavior(opened, item.message, messages, zoom)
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
}

function ActiveDrag({ behavior, box }: { behavior: DragBehavior; box: RefObject<HTMLElement | null> }) {
  const pull = useDragStore((drag) => drag.gesture)
  const opened = useSession((session) => session.opened)
  const say = useView((view) => view.overrideNarration)
  const [target, setTarget] = useState(behavior.start)
  const preview = behavior.preview(pull ? behavior.targetAt(pull) : target, pull?.to)
  const [refusal] = opened && preview.actions.length > 0 ? validateChallengeMoves(opened, preview.actions) : []
  const says = useStableValue(refusal ? [refusal.text] : preview.description, isSameData)
  useEffect(() => {
    say(says)
    return () => say(undefined)
  }, [say, says])
  const move = (side: -1 | 1) => setTarget((old: unknown) => behavior.adjacentTarget(old, side))
  useDragKeys(move, () => commitDrop(preview))
  return (
    <>
      <svg className={styles.ghost} aria-hidden="true" data-held data-refused={refusal && true}>
        {preview.ghost}
      </svg>
      {pull === undefined && (
        <MoveToolbar title={behavior.title} box={box} onMove={move} onApply={() => commitDrop(preview)} />
      )}
    </>
  )
}
