import type { Address } from '../../../engine/kernel/role.ts'
import { formatTiersMessage, type TiersMessage } from '../../../protocols/tiers/messages.ts'
import { type Point, rectAround } from '../../../scene/graphics/geometry.ts'
import {
  candidatePositionsAlongPaths,
  type DrawnMessage,
  placeMessages,
} from '../../../scene/graphics/messagePlacement.ts'
import type { RoundedPolyline } from '../../../scene/graphics/travelPath.ts'
import { messagesByImportance } from '../../../scene/visibleMessages.ts'
import type { TiersViewModel } from '../model/tiersViewModel.ts'
import type { TiersLayout, TiersNodeBox } from './tiersLayout.ts'

/** With more messages than this, the least important are omitted. The reply time bars still show them. */
const MAX_MESSAGES = 24

/** Returns the path of a message. A reply follows its request's path in reverse. */
export function tiersMessagePath(layout: TiersLayout, from: Address, to: Address): RoundedPolyline {
  const [a, b] = [layout.nodeBoxes.get(from) as TiersNodeBox, layout.nodeBoxes.get(to) as TiersNodeBox]
  return {
    corners: (a.depth - b.depth || a.x - b.x) < 0 ? requestPath(layout, a, b) : requestPath(layout, b, a).reverse(),
  }
}

function requestPath({ x, pitch, border }: TiersLayout, a: TiersNodeBox, b: TiersNodeBox): Point[] {
  const start = { x: a.x + a.width / 2 + 1, y: a.y }
  const end = { x: b.x - b.width / 2 - 2, y: b.y }
  const top = b.y - b.height / 2 - 2
  // The path runs between two rows, to avoid the other replicas and their labels.
  const gapBelow = (replica: TiersNodeBox) => replica.y + Math.min(pitch / 2, 20)
  if (b.depth === 3) {
    if (end.x < x.shards + 10) return [start, { x: x.shards - 20, y: b.y }, end]
    return [
      start,
      { x: x.shards - 20, y: gapBelow(b) },
      { x: end.x - 7, y: gapBelow(b) },
      { x: end.x + 3, y: b.y + b.height / 4 },
    ]
  }
  if (a.depth === 3)
    return [
      { x: start.x - 2, y: a.y + a.height / 4 },
      { x: start.x + 7, y: gapBelow(a) },
      { x: x.shaft, y: gapBelow(a) },
      { x: x.shaft, y: top },
    ]
  if (a.depth === 2)
    return [
      start,
      { x: start.x + 12, y: a.y + 24 },
      { x: start.x + 12, y: border - 4 },
      { x: b.x, y: border + 5 },
      { x: b.x, y: top },
    ]
  if (a.depth < 4 || b.x - a.x < x.shaft * 0.6) return [start, end]
  const foot = a.y + a.height / 2 + 1
  return [
    { x: a.x, y: foot },
    { x: a.x, y: foot + 13 },
    { x: b.x, y: foot + 13 },
    { x: b.x, y: foot },
  ]
}

/** Lays out the messages in flight. The most important message comes last, and only that message gets a label. */
export function layOutTiersMessages({ frame }: TiersViewModel, layout: TiersLayout): DrawnMessage<RoundedPolyline>[] {
  const routes = messagesByImportance(frame)
    .slice(0, MAX_MESSAGES)
    .map(({ record, look }) => ({
      record,
      look,
      label: formatTiersMessage(record.message as TiersMessage),
      candidates: () => candidatePositionsAlongPaths([tiersMessagePath(layout, record.from, record.to)]),
    }))
  const obstacles = [...layout.nodeBoxes.values()].map((box) => rectAround(box, box.width, box.height))
  return placeMessages(routes, { obstacles, maxLabels: 1 })
}
