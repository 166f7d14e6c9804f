import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { estimateTextWidth, truncateLabel } from '../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect, rectCenter, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { readQuorumOf, writeQuorumOf } from '../model/displayedOperations.ts'
import type { QuorumDrawingContext } from './replicaShapes.ts'
import { findClientCard, replicaCellOf } from './stageLayout.ts'

const NOTE = { height: 22, padding: 9, gap: 10, regionPadding: 24, largeFontSize: 22 } as const

/** Says whether the quorums overlap, beside the read quorum's label. No message or card ever enters that line. */
export function layOutOverlapNote(
  { shown: { put, get }, participants, layout, scheme, votes, toggles }: QuorumDrawingContext,
  label: PixelRect,
) {
  // Only unweighted quorums compare W + R with N.
  if (scheme !== 'quorum' || votes || put?.status !== 'ok' || get?.status !== 'ok' || !layout.hasQuorumLabels)
    return undefined
  const isDisjoint = !readQuorumOf(get).some((name) => writeQuorumOf(put).includes(name))
  const n = participants.replicas.length
  const sign = put.need + get.need > n ? '>' : '≤'
  if (!isDisjoint && !(toggles.captions && sign === '>')) return undefined
  const [verdict, sum] = [isDisjoint ? 'No overlap' : 'Overlap', `${put.need} + ${get.need} ${sign} ${n}`]
  const reasons =
    isDisjoint && sign === '>'
      ? explainMissingOverlap(writeQuorumOf(put), readQuorumOf(get), put.need, get.need, participants.replicas)
      : [`W + R ${sign} N (${sum})`, sum]
  const texts = [...(toggles.captions ? reasons : []).map((reason) => `${verdict}: ${reason}`), verdict]
  const { x, y } = rectCenter(label)
  const towardCenter = x > layout.width / 2 ? -1 : 1
  // If there is space, the note is larger than the label, and lies outside the read quorum's region.
  const card = findClientCard(layout, get.client, 'read')
  // With several readers, only the band behind the card reaches the label's line.
  const cellReaches = (layout.dense || card?.bypassY !== undefined ? [] : readQuorumOf(get)).map(
    (name) => towardCenter * (rectCenter(replicaCellOf(name, layout)).x - x) + layout.cell.width / 2,
  )
  const regionWidth = Math.max(label.width, (card?.width ?? 0) + 2 * NOTE.regionPadding, 2 * Math.max(...cellReaches))
  const variants = [
    ...(layout.titleSize > 16 ? [{ fontSize: NOTE.largeFontSize, clearedWidth: regionWidth }] : []),
    { fontSize: layout.titleSize, clearedWidth: regionWidth },
    { fontSize: layout.captionSize, clearedWidth: label.width },
  ]
  return texts
    .flatMap((text) =>
      variants.map(({ fontSize, clearedWidth }) => {
        const width = estimateTextWidth(text, fontSize) + 2 * NOTE.padding
        const at = { x: x + towardCenter * ((clearedWidth + width) / 2 + NOTE.gap), y }
        return {
          text,
          isDisjoint,
          fontSize,
          bounds: rectCenteredAt(at, width, Math.max(label.height + 3, 1.3 * fontSize)),
        }
      }),
    )
    .find(({ bounds }) => bounds.x >= NOTE.gap && bounds.x + bounds.width <= layout.width - NOTE.gap)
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
