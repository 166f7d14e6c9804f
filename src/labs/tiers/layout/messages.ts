import type { Address } from '../../../engine/kernel/role.ts'
import { formatWebTiersMessage, type WebTiersMessage } from '../../../protocols/tiers/messages.ts'
import { rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import {
  candidatePositionsAlongPaths,
  type MessageDrawingModel,
  placeMessages,
} from '../../../scene/graphics/messagePlacement.ts'
import type { RoundedPolyline } from '../../../scene/graphics/travelPath.ts'
import { messagesByImportance } from '../../../scene/visibleMessages.ts'
import type { WebTiersViewModel } from '../model/tiersViewModel.ts'
import type { WebTiersLayout, WebTiersNodeBox } from './tiersLayout.ts'

/**
 * The maximum number of messages to draw. If more are in flight, only a sample is drawn. This limit does
 * not apply to the bars that show the reply times.
 */
const MAX_MESSAGES = 24
const SAMPLE_SIZE = 10

/** Returns the path of a message. A reply follows its request's path in reverse. */
export function webTiersMessagePath(layout: WebTiersLayout, from: Address, to: Address): RoundedPolyline {
  const [a, b] = [layout.nodeBoxes.get(from) as WebTiersNodeBox, layout.nodeBoxes.get(to) as WebTiersNodeBox]
  const isRequest = (a.depth - b.depth || a.x - b.x) < 0
  const corners = isRequest ? requestPath(layout, a, b) : requestPath(layout, b, a).reverse()
  return { corners: corners.map(([x, y]) => ({ x, y })) }
}

type Corner = readonly [x: number, y: number]

function requestPath({ x, pitch, border }: WebTiersLayout, a: WebTiersNodeBox, b: WebTiersNodeBox): Corner[] {
  const startX = a.x + a.width / 2 + 1
  const endX = b.x - b.width / 2 - 2
  const start: Corner = [startX, a.y]
  const end: Corner = [endX, b.y]
  const top = b.y - b.height / 2 - 2
  // The path runs between two rows, to avoid the other replicas and their labels.
  const gapBelow = (replica: WebTiersNodeBox) => replica.y + Math.min(pitch / 2, 20)
  if (b.depth === 3) {
    if (endX < x.shards + 10) return [start, [x.shards - 20, b.y], end]
    return [start, [x.shards - 20, gapBelow(b)], [endX - 7, gapBelow(b)], [endX + 3, b.y + b.height / 4]]
  }
  if (a.depth === 3)
    return [
      [startX - 2, a.y + a.height / 4],
      [startX + 7, gapBelow(a)],
      [x.shaft, gapBelow(a)],
      [x.shaft, top],
    ]
  if (a.depth === 2) return [start, [startX + 12, a.y + 24], [startX + 12, border - 4], [b.x, border + 5], [b.x, top]]
  if (a.depth < 4 || b.x - a.x < x.shaft * 0.6) return [start, end]
  const foot = a.y + a.height / 2 + 1
  return [
    [a.x, foot],
    [a.x, foot + 13],
    [b.x, foot + 13],
    [b.x, foot],
  ]
}

/** Lays out the messages in flight. The most important message comes last, and only that message gets a label. */
export function layOutWebTiersMessages(
  { frame }: WebTiersViewModel,
  layout: WebTiersLayout,
): MessageDrawingModel<RoundedPolyline>[] {
  const all = messagesByImportance(frame)
  // An even sample of a large fan-out spans all shards. Its first messages would reach only the top rows.
  const stride = all.length > MAX_MESSAGES ? Math.ceil(all.length / SAMPLE_SIZE) : 1
  const routes = all
    .filter(({ look }, i) => i % stride === 0 || i === all.length - 1 || look.arrives || look.tone === 'lost')
    .slice(0, MAX_MESSAGES)
    .map(({ record, look }) => ({
      record,
      look,
      // The outcome's sentence names its lost message, and a long label would cover the users.
      label:
        look.isFeatured && look.tone === 'lost' ? 'lost' : formatWebTiersMessage(record.message as WebTiersMessage),
      candidates: () => candidatePositionsAlongPaths([webTiersMessagePath(layout, record.from, record.to)]),
    }))
  const obstacles = [...layout.nodeBoxes.values()].map((box) => rectCenteredAt(box, box.width, box.height))
  return placeMessages(routes, { obstacles, maxLabels: 1 })
}
