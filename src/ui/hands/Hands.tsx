import { type RefObject, useEffect, useEffectEvent, useState } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import { isSameData } from '../../engine/record/difference.ts'
import type { TravelPath } from '../../scene/way.ts'
import { validateChallengeMoves } from '../../store/challenge/allowed.ts'
import { cancelDrag, type DraggableItem, useDragStore } from '../../store/hand.ts'
import { getVisibleRun } from '../../store/inside.ts'
import { performAction } from '../../store/perform.ts'
import { useSession } from '../../store/session.ts'
import { useView } from '../../store/view.ts'
import type { DrawnMessage } from '../MessageLayer.tsx'
import { useKept } from '../useKept.ts'
import styles from './Hands.module.css'
import { HoldBar } from './HoldBar.tsx'
import type { Hold, HoldOf, Prospect } from './hold.ts'
import { messageHold } from './messageHold.tsx'
import { useDrag } from './useDrag.ts'
import { useHoldKeys } from './useHoldKeys.ts'

/** Lets the user drag the messages of a figure and any other items that the lab makes draggable. */
export function Hands({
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
  getDragBehavior: HoldOf | undefined
  nodeAt(event: PointerEvent): Address | undefined
  onDragStart(): void
}) {
  const held = useDragStore((hand) => hand.item)
  const holdFor: HoldOf = (thing) => {
    const opened = getVisibleRun()
    return 'message' in thing ? opened && messageHold(opened, thing.message, messages, zoom) : getDragBehavior?.(thing)
  }
  useDrag(
    box,
    (event) => {
      const thing = thingOf(event.target as Element, nodeAt(event))
      return thing && holdFor(thing) && thing
    },
    (thing, pull) => {
      const hold = holdFor(thing)
      letGo(hold?.preview(hold.targetAt(pull)))
    },
  )
  const taken = useEffectEvent(onDragStart)
  useEffect(() => {
    if (held !== undefined) taken()
  }, [held])
  const hold = held && holdFor(held)
  return hold && <Held key={JSON.stringify(held)} behavior={hold} box={box} />
}

function thingOf(target: Element, node: Address | undefined): DraggableItem | undefined {
  const { message, grip } = target.closest<SVGElement>('[data-message], [data-grip]')?.dataset ?? {}
  if (message !== undefined) return { message: Number(message) }
  if (grip !== undefined) return { grip }
  return node === undefined ? undefined : { node }
}

function letGo(prospect: Prospect | undefined): void {
  cancelDrag()
  if (prospect !== undefined && prospect.actions.length > 0) performAction(prospect.actions)
}

function Held({ behavior, box }: { behavior: Hold; box: RefObject<HTMLElement | null> }) {
  const pull = useDragStore((hand) => hand.gesture)
  const opened = useSession((session) => session.opened)
  const say = useView((view) => view.overrideNarration)
  const [place, setPlace] = useState(behavior.start)
  const prospect = behavior.preview(pull ? behavior.targetAt(pull) : place, pull?.to)
  const [refusal] = opened && prospect.actions.length > 0 ? validateChallengeMoves(opened, prospect.actions) : []
  const says = useKept(refusal ? [refusal.text] : prospect.description, isSameData)
  useEffect(() => {
    say(says)
    return () => say(undefined)
  }, [say, says])
  const move = (side: -1 | 1) => setPlace((old: unknown) => behavior.adjacentTarget(old, side))
  useHoldKeys(move, () => letGo(prospect))
  return (
    <>
      <svg className={styles.ghost} aria-hidden="true" data-held data-refused={refusal && true}>
        {prospect.ghost}
      </svg>
      {pull === undefined && <HoldBar title={behavior.title} box={box} onMove={move} onApply={() => letGo(prospect)} />}
    </>
  )
}
