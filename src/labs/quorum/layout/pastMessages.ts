import { group } from 'd3-array'
import type { MessageId } from '../../../engine/kernel/instruction.ts'
import { idsOfItems } from '../../../engine/text/collections.ts'
import type { PhraseTable } from '../../../engine/text/phraseTable.ts'
import type { QuorumMessage } from '../../../protocols/quorum/messages.ts'
import { isSamePut, listVersions } from '../../../protocols/quorum/versions.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect, type Point, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { LabelPlacer } from '../../../scene/graphics/labelPlacer.ts'
import { pointOnTravelPath, travelPathToSvg } from '../../../scene/graphics/travelPath.ts'
import { findConcurrentPuts, readQuorumOf, writeQuorumOf } from '../model/displayedOperations.ts'
import { messagesOfQuorumOperation } from '../model/operationMessages.ts'
import { asQuorumReplicaState, type QuorumMessageRecord } from '../model/typedFrame.ts'
import { formatGetResult, formatShortQuorumMessageLabel, type ReadRepairPolicy } from '../text.ts'
import type { QuorumToggles } from '../toggles.ts'
import { routeBetweenCardAndReplica, routeQuorumMessage, stopRouteAtPartition } from './messagePath.ts'
import type { QuorumDrawingContext } from './replicaShapes.ts'
import { findClientCard, type QuorumKind } from './stageLayout.ts'

/** An arrow that sums up the finished messages between a client and one replica. */
export interface PastMessageArrowShape {
  readonly name: string
  /** The messages that the arrow stands for. */
  readonly messages?: readonly MessageId[]
  readonly path: string
  /** The whole route of a request that a partition has stopped. It shows which replica the request was for. */
  readonly untraveledPath?: string | undefined
  /**
   * A `response` has carried a value to the reader, and a `surplus` response is not part of the read quorum. A `lost`
   * or `refused` arrow ends in a cross.
   */
  readonly tone: 'plain' | 'ack' | 'response' | 'surplus' | 'handoff' | 'lost' | 'refused'
  readonly crossAt?: Point
  /** Whether this response carried the value that the get returned or, until then, the value of the put. */
  readonly isResult?: boolean
  /** Whether this response carried the value of the put. Unordered writes have no new value. */
  readonly isNewValue?: boolean
  /** Whether the arrow only shows an earlier put arriving, while the figure is about a get or a winning put. */
  readonly isFaded?: boolean
  /** Whether the arrow carried a put to its write quorum or, among concurrent puts, to a replica that kept it. */
  readonly isInWriteQuorum?: boolean

  readonly label?: { readonly text: string; readonly bounds: PixelRect }
  /** Says why the get returned this response, if the responses differ. */
  readonly note?: PastMessageArrowShape['label']
}

interface ExchangeSummary {
  readonly destination: 'card' | 'replica'
  readonly tone: PastMessageArrowShape['tone']
  readonly text: string
  /** The value that a response carried. */
  readonly value?: string
}

/** Returns the arrows of the displayed put and get. Their labels avoid the rectangles in `obstacles`. */
export function layOutPastMessages(
  { frame, shown: { put, get, handoff, current }, layout, read, scheme, toggles }: QuorumDrawingContext,
  obstacles: readonly PixelRect[],
  labelOf: (message: QuorumMessage) => string,
): PastMessageArrowShape[] {
  const placer = new LabelPlacer(obstacles, { x: 0, y: 0, width: layout.width, height: layout.height })
  const labeledTexts = new Set<string>()

  /** Places a response or an ack on its arrow. Any other label is placed beside its arrow, and only once. */
  function placeLabel({ text, tone }: ExchangeSummary, { x, y }: Point): PastMessageArrowShape['label'] {
    const isCapsule = tone === 'response' || tone === 'ack'
    const width =
      estimateTextWidth(text, layout.captionSize + 1, tone === 'response' ? 'code' : 'ui') +
      (tone === 'ack' ? 14 : isCapsule ? 24 : 0)
    const gap = isCapsule ? 1 : tone === 'plain' ? 8 : 13
    if (text === '' || labeledTexts.has(text) || width + 2 * gap > layout.spacing) return undefined
    const bounds = placer.place(
      (isCapsule ? [0] : [1, -1]).map((side) =>
        rectCenteredAt({ x: x + side * (gap + width / 2), y }, width, isCapsule ? 26 : 18),
      ),
    )
    if (bounds === undefined) return undefined
    if (!isCapsule) labeledTexts.add(text)
    return { text, bounds }
  }

  const handoffRoute = handoff && routeQuorumMessage(frame, { ...handoff, from: handoff.to, to: handoff.from }, layout)
  if (handoffRoute) {
    const { x, y } = pointOnTravelPath(handoffRoute.curve, handoffRoute.rest)
    const bounds = placer.place([rectCenteredAt({ x, y: y - 10 }, 96, 14)])
    const label = bounds && { text: 'hint delivered', bounds }
    return [{ name: 'handoff', path: travelPathToSvg(handoffRoute.curve), tone: 'handoff', label }]
  }
  // A write quorum's region belongs to one put. Without it, the arrows show whose value each replica has kept.
  const rivals = toggles.sets ? [] : findConcurrentPuts(frame, put)
  return [...rivals, put, get].flatMap((operation) => {
    const kind = operation?.do === 'put' ? 'write' : 'read'
    const card = operation && findClientCard(layout, operation.client, kind)
    if (operation === undefined || card === undefined) return []
    const exchanges = group(
      messagesOfQuorumOperation(frame, operation.id).filter(({ from, to }) => [from, to].includes(card.name)),
      ({ from, to }) => (from === card.name ? to : from),
    )
    const arrows = layout.row.flatMap((replica): PastMessageArrowShape[] => {
      // A hidden repair that is still in flight must not hide the response before it.
      const records = exchanges
        .get(replica)
        ?.filter(({ message, endStep }) => toggles.messages || message.kind !== 'repair' || endStep <= frame.cursor)
      // A message that is in flight, or was lost in the last step, draws its own path.
      if (!records?.length || records.some(({ endStep, lost }) => endStep > frame.cursor - (lost ? 1 : 0))) return []
      // The timeline then shows the latencies of the get, which those of the put would contradict.
      const summary =
        (kind === 'write' && !(toggles.latency && get) && summarizeAck(records, toggles)) ||
        summarizeExchange(records, kind, replica, read, labelOf)
      const { tone, destination } = summary
      const hasFailed = tone === 'lost' || tone === 'refused'
      // An arrow has no label that needs space beside its neighbor, so it can point at even a small circle.
      const maxOffset = kind === 'write' ? 0.7 * layout.radius : Infinity
      const pathOffset = clamp(card.pathOffset, -maxOffset, maxOffset)
      const route = routeBetweenCardAndReplica({ ...card, pathOffset }, replica, destination, layout)
      const stopped = stopRouteAtPartition(route, layout)
      // The arrow of a message that arrived before the partition began would appear to cross the partition.
      if (stopped ? records.at(-1)?.lost !== 'partition' : layout.dense && !hasFailed) return []
      const { curve, rest } = stopped ?? route
      const at = pointOnTravelPath(curve, rest)
      const isWritten = operation.do === 'put' && tone === 'plain'
      const copy = asQuorumReplicaState(frame.state(replica))?.copies[operation.key]
      const isKept =
        isWritten &&
        copy !== undefined &&
        listVersions(copy).some(({ version }) => isSamePut(version, operation.version))
      return [
        {
          name: `${kind} ${replica}${operation === put || operation === get ? '' : ` by ${card.name}`}`,
          messages: idsOfItems(records),
          path: travelPathToSvg(curve, 0, hasFailed ? rest : 1),
          untraveledPath: stopped && destination === 'replica' ? travelPathToSvg(route.curve) : undefined,
          tone: tone === 'response' && !readQuorumOf(get).includes(replica) ? 'surplus' : tone,
          isFaded: isWritten && (rivals.length > 0 ? !isKept : current === 'get'),
          isInWriteQuorum: isWritten && (rivals.length > 0 ? isKept : writeQuorumOf(put).includes(replica)),
          crossAt: hasFailed ? at : undefined,
          isResult:
            tone === 'response' &&
            summary.value === (get?.status === 'pending' ? put?.value : get && formatGetResult(get.status, get.copy)),
          isNewValue: scheme !== 'everyone' && tone === 'response' && summary.value === put?.value,
          // The partition's line already explains why a message ends there.
          label: stopped ? undefined : placeLabel(summary, at),
        },
      ]
    })
    const responses = arrows.filter(({ tone }) => tone === 'response')
    const isChoice = operation.status !== 'pending' && responses.some(({ isResult }) => !isResult)
    const winner = isChoice ? responses.find(({ isResult, isNewValue }) => isResult && isNewValue) : undefined
    return arrows.map((arrow) => {
      if (arrow !== winner || !arrow.label) return arrow
      const { x, y, width, height } = arrow.label.bounds
      // The side that faces another response is inside the read quorum's region.
      const side = responses.some(({ label }) => label && label.bounds.x > x) ? 1 : -1
      const beside = { x: side > 0 ? x + width : x, y: y + height / 2 }
      return { ...arrow, note: placeLabel({ destination: 'card', tone: 'plain', text: 'newest wins' }, beside) }
    })
  })
}

/** The names of the kinds of messages that the narration calls differently. */
const MESSAGE_NOUNS: PhraseTable = { write: 'message', read: 'request', answer: 'response', refused: 'refusal' }

/** By default, an ack has no mark, because it extends the quorum's region. */
function summarizeAck(records: readonly QuorumMessageRecord[], toggles: QuorumToggles): ExchangeSummary | undefined {
  const { message, lost, dueAt_us = 0 } = records.at(-1) as QuorumMessageRecord
  if (!(toggles.acks || toggles.latency) || lost || message.kind !== 'ack') return undefined
  const text = toggles.latency ? `${Math.round((dueAt_us - (records[0]?.sentAt_us ?? 0)) / 1000)} ms` : '✓ ack'
  return { destination: 'card', tone: 'ack', text }
}

/** The last message decides what the arrow shows. */
function summarizeExchange(
  records: readonly QuorumMessageRecord[],
  kind: QuorumKind,
  replica: string,
  read: ReadRepairPolicy | undefined,
  labelOf: (message: QuorumMessage) => string,
): ExchangeSummary {
  const { message, lost, to } = records.at(-1) as QuorumMessageRecord
  const destination = to === replica ? 'replica' : 'card'
  const noun = message.kind === 'repair' && read === 'writeBack' ? 'write-back' : MESSAGE_NOUNS[message.kind]
  if (lost) return { destination, tone: 'lost', text: `${noun ?? message.kind} lost` }
  if (message.kind === 'refused')
    return { destination: 'replica', tone: 'refused', text: `${kind === 'write' ? kind : replica} refused` }
  if (kind === 'write') return { destination: 'replica', tone: 'plain', text: '' }
  if (message.kind === 'ack')
    return { destination: 'replica', tone: 'plain', text: read === 'writeBack' ? 'written back' : 'repaired' }
  return destination === 'card'
    ? { destination, tone: 'response', text: labelOf(message), value: formatShortQuorumMessageLabel(message) }
    : { destination, tone: 'plain', text: '' }
}
