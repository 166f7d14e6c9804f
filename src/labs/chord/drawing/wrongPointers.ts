import type { World } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { surveyRing } from '../../../protocols/chord/survey.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { successorPointerPath } from '../../../scene/ringPointers.ts'
import type { RingMarks } from './marks.ts'
import type { PointerMark } from './pointerMarks.ts'

/**
 * Highlights the successor pointers that a code mutation has left wrong at the end of a run. Beside each wrong pointer,
 * a dotted arrow shows the correct successor.
 */
export function withWrong(marks: RingMarks, frame: Frame<unknown>): RingMarks {
  const { live, states } = surveyRing(frame as World<ChordState>)
  const { layout } = marks.scene
  const radii = new Map(marks.nodes.map(({ id, radius }) => [id, radius]))
  const radiusOf = (id: DhtId) => radii.get(id) ?? 18 * layout.zoom
  const pointer = (tone: PointerMark['tone'], from: DhtId, to: DhtId): PointerMark => ({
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
    const right = live[(i + 1) % live.length] as DhtId
    return successor === null || successor === right ? [] : [pointer('old', id, right), pointer('wrong', id, successor)]
  })
  const isReplaced = ({ kind, from }: PointerMark) => kind === 'successor' && wrong.some((one) => one.from === from)
  return { ...marks, pointers: [...marks.pointers.filter((one) => !isReplaced(one)), ...wrong] }
}
