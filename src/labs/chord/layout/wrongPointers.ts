import type { World } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { surveyRing } from '../../../protocols/chord/checks/ringSurvey.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { successorPointerPath } from '../../dht/ring/ringPointers.ts'
import type { RingPointerArrow } from './pointerArrows.ts'
import type { ChordRingShapes } from './ringShapes.ts'

/**
 * Highlights the successor pointers that a code mutation has left wrong at the end of a run. Beside each wrong pointer,
 * a dotted arrow shows the correct successor.
 */
export function withWrongSuccessorArrows(shapes: ChordRingShapes, frame: Frame<unknown>): ChordRingShapes {
  const { live, states } = surveyRing(frame as World<ChordState>)
  const { layout } = shapes.scene
  const radii = new Map(shapes.nodes.map(({ id, radius }) => [id, radius]))
  const radiusOf = (id: DhtId) => radii.get(id) ?? 18 * layout.zoom
  const pointer = (tone: RingPointerArrow['tone'], from: DhtId, to: DhtId): RingPointerArrow => ({
    name: `${tone} ${from}`,
    kind: 'successor',
    tone,
    from,
    to,
    path: successorPointerPath(layout, from, to, radiusOf(from), radiusOf(to)),
    curve: undefined,
  })
  const wrong = live.flatMap((id, i) => {
    const successor = states.get(id)?.successor ?? null
    const correct = live[(i + 1) % live.length] as DhtId
    return successor === null || successor === correct
      ? []
      : [pointer('old', id, correct), pointer('wrong', id, successor)]
  })
  const isReplaced = ({ kind, from }: RingPointerArrow) =>
    kind === 'successor' && wrong.some((item) => item.from === from)
  return { ...shapes, pointers: [...shapes.pointers.filter((pointer) => !isReplaced(pointer)), ...wrong] }
}
