import { findOperationById } from '../../../engine/kernel/world.ts'
import { isBefore } from '../../../protocols/quorum/invariants/checkOperation.ts'
import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { hasVersionOrNewer, isSamePut, listVersions } from '../../../protocols/quorum/versions.ts'
import { estimateTextWidth, truncateLabel } from '../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect, rectCenter, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { readQuorumOf, writeQuorumOf } from '../model/displayedOperations.ts'
import { findWriteMissedByRead } from '../model/missedPut.ts'
import { DRAG_ARROW_REACH } from './quorumRegions.ts'
import type { QuorumDrawingContext } from './replicaShapes.ts'
import { findClientCard, replicaCellOf } from './stageLayout.ts'

const NOTE = { height: 22, padding: 9, gap: 4, regionPadding: 30 } as const

interface OverlapVerdict {
  /** `failed` explains a wrong result, and `neutral` says that the overlap did not decide the result. */
  readonly tone: 'overlap' | 'neutral' | 'failed'
  /** Forms of the verdict, from the longest to the shortest. */
  readonly texts: readonly string[]
  /** The verdict with its inequality, as short lines for the left margin. */
  readonly lines?: readonly string[]
}

/** Says whether the quorums overlap, below the read quorum. In a short box, the note is beside the quorum's label. */
export function layOutOverlapNote(scene: QuorumDrawingContext, label: PixelRect) {
  const { width: stageWidth, footerY, titleSize, captionSize, hasQuorumLabels } = scene.layout
  const verdict = scene.participants.hasOverlapNote && hasQuorumLabels ? describeOverlap(scene) : undefined
  if (verdict === undefined) return undefined
  const fontSize = footerY === undefined ? captionSize : titleSize
  const { x, y } = rectCenter(label)
  const towardCenter = x > stageWidth / 2 ? -1 : 1
  // Beside the label, the note lies outside the quorum's region if there is space.
  const card = findClientCard(scene.layout, scene.shown.get?.client ?? '', 'read')
  const clearedWidths = [(card?.width ?? 0) + 2 * NOTE.regionPadding, label.width + 2 * DRAG_ARROW_REACH]
  return clearedWidths
    .flatMap((cleared) => verdict.texts.map((text) => ({ text, cleared })))
    .map(({ text, cleared }) => {
      const width = estimateTextWidth(text, fontSize) + 2 * NOTE.padding
      const at =
        footerY === undefined
          ? { x: x + towardCenter * ((cleared + width) / 2 + NOTE.gap), y }
          : { x: clamp(x, width / 2 + 1, stageWidth - width / 2 - 1), y: footerY }
      return { ...verdict, text, fontSize, bounds: rectCenteredAt(at, width, fontSize + 5) }
    })
    .find(({ bounds }) => bounds.x >= 0 && bounds.x + bounds.width <= stageWidth)
}

/** Relates the result of the displayed get to the overlap of its quorum with the put's quorum. */
function describeOverlap({ frame, shown, participants, toggles }: QuorumDrawingContext): OverlapVerdict | undefined {
  const { put, get } = shown
  if (put?.status !== 'ok' || get?.status !== 'ok') return undefined
  const [writeQuorum, readQuorum, { replicas }] = [writeQuorumOf(put), readQuorumOf(get), participants]
  const shared = readQuorum.find((name) => writeQuorum.includes(name))
  const missed = findWriteMissedByRead(frame, get)
  const source = get.answers.find(({ copy }) => hasVersionOrNewer(copy, put.version))
  const [write, read] = [put, get].map(({ id }) => findOperationById(frame.operations, id))
  const isConcurrent = write !== undefined && read !== undefined && !isBefore(write, read)
  if (!toggles.captions) return shared ? undefined : { tone: missed ? 'failed' : 'neutral', texts: ['No overlap'] }
  // The quorums of the displayed put explain nothing about a read that missed an earlier put.
  if (missed && missed.id !== put.id) return undefined
  if (isConcurrent) {
    const reason = 'The write had not completed when this read began'
    return source ? undefined : { tone: 'neutral', texts: [reason, 'Write was still in progress'] }
  }
  // A fallback node keeps a value only until the handoff, so an overlap of sloppy quorums guarantees nothing.
  if (shared && [...writeQuorum, ...readQuorum].some((name) => !replicas.includes(name))) return undefined
  if (shared && missed) {
    const reason = missed.isDropped ? 'the write was discarded' : `replica ${truncateLabel(shared, 8)} lost the value`
    return { tone: 'failed', texts: [`The quorums overlap, but ${reason}`, `Overlap, but ${reason}`] }
  }
  if (!shared && !missed && source) {
    const hasThisPut = listVersions(source.copy).some(({ version }) => isSamePut(version, put.version))
    const fact = hasThisPut ? 'got the value before it responded' : 'has a value with a newer version'
    const reason = `replica ${truncateLabel(source.from, 8)} ${fact}`
    return { tone: 'neutral', texts: [`No overlap, but ${reason}`, 'No overlap, but not stale', 'No overlap'] }
  }
  const sign = put.need + get.need > replicas.length ? '>' : '≤'
  // Quorums that are too small, or incomplete, overlap only by luck.
  if (shared && (sign === '≤' || writeQuorum.length < put.need || readQuorum.length < get.need)) return undefined
  const [verdict, sum] = [shared ? 'Overlap' : 'No overlap', `${put.need} + ${get.need} ${sign} ${replicas.length}`]
  const withVerdict = (reasons: string[]) => [...reasons.map((reason) => `${verdict}: ${reason}`), verdict]
  if (!shared && sign === '>')
    return {
      tone: 'failed',
      texts: withVerdict(explainMissingOverlap(writeQuorum, readQuorum, put.need, get.need, replicas)),
    }
  const rule = `W + R ${sign} N`
  return {
    tone: shared ? 'overlap' : 'failed',
    texts: withVerdict([`${rule} (${sum})`, sum]),
    lines: [verdict, rule, sum],
  }
}

/**
 * W + R > N guarantees an overlap only for full quorums of the key's N replicas. Returns the assumption that did not
 * hold, in a long and a short form.
 */
function explainMissingOverlap(
  writeQuorum: readonly QuorumNodeName[],
  readQuorum: readonly QuorumNodeName[],
  w: number,
  r: number,
  replicas: readonly QuorumNodeName[],
): string[] {
  if (readQuorum.length < r) return [`only ${readQuorum.length} of R = ${r} replied`, 'too few replies']
  if (writeQuorum.length < w) return [`only ${writeQuorum.length} of W = ${w} stored it`, 'too few acks']
  const outsider = [...writeQuorum, ...readQuorum].find((name) => !replicas.includes(name))
  return outsider === undefined ? [] : [`${truncateLabel(outsider, 8)} is not a replica`, 'sloppy quorum']
}

/** Draws a bracket above each replica outside the write quorum, and counts these replicas. */
export function layOutOutsideBracket({ shown: { put }, participants: { replicas }, layout }: QuorumDrawingContext) {
  const cells = replicas.filter((name) => !writeQuorumOf(put).includes(name)).map((name) => replicaCellOf(name, layout))
  const [first, last] = [cells[0], cells.at(-1)]
  if (put?.status !== 'ok' || put.votes || layout.dense || !first || !last) return undefined
  const y = layout.lanes.write.messageY
  const [left, right] = [rectCenter(first).x, rectCenter(last).x]
  const text = `N − W = ${cells.length} can miss the write`
  const width = estimateTextWidth(text, layout.captionSize) + 2 * NOTE.padding
  const x = clamp((left + right) / 2, width / 2, layout.width - width / 2)
  const ticks = cells.map((cell) => `M${rectCenter(cell).x} ${y}V${cell.y - layout.cell.y - layout.radius - 4}`)
  return { text, path: `M${left} ${y}H${right}${ticks.join('')}`, bounds: rectCenteredAt({ x, y }, width, NOTE.height) }
}
