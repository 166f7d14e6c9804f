import type { World } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { survey } from '../../../protocols/chord/survey.ts'
import type { Id } from '../../../protocols/dht/identifiers.ts'
import { successorPath } from '../../../scene/ringPointers.ts'
import type { RingMarks } from './marks.ts'
import type { PointerMark } from './pointerMarks.ts'

/**
 * Highlights the successor pointers that a code mutation has left wrong at the end of a run. Beside each wrong pointer,
 * a dotted arrow shows the correct successor.
 */
export function withWrong(marks: RingMarks, frame: Frame<unknown>): RingMarks {
  const { live, states } = survey(frame as World<ChordState>)
  const { layout } = marks.scene
  const radii = new Map(marks.nodes.map(({ id, radius }) => [id, radius]))
  const radiusOf = (id: Id) => radii.get(id) ?? 18 * layout.zoom
  const pointer = (tone: PointerMark['tone'], from: Id, to: Id): PointerMark => ({
    name: `${tone} ${from}`,
    kind: 'successor',
    tone,
    from,
    to,
    path: successorPath(layout, from, to, radiusOf(from), radiusOf(to)),
    curve: undefined,
  })
  const wrong = live.flatMap((id, i) => {
    const successor = states.get(id)?.successor ?? null
    const right = live[(i + 1) % live.length] as Id
    return successor === null || successor === right ? [] : [pointer('old', id, right), pointer('wrong', id, successor)]
  })
  const isReplaced = ({ kind, from }: PointerMark) => kind === 'successor' && wrong.some((one) => one.from === from)
  return { ...marks, pointers: [...marks.pointers.filter((one) => !isReplaced(one)), ...wrong] }
}
