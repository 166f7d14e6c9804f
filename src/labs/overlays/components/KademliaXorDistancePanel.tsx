import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { xorDistance } from '../../../protocols/overlays/kademlia/buckets.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import { SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import { compareIdDigitsWithKey } from '../layout/digitBoxes.ts'
import type { IdTreeLayout } from '../layout/idTree.ts'
import type { OverlayRequestPanelProps } from '../layout/overlayLayout.ts'
import { estimateDhtTextWidth } from '../layout/overlayLayout.ts'
import { KADEMLIA_CANDIDATE_LABELS } from '../model/progressTable.ts'
import { formatRequestTarget } from '../model/requestProgress.ts'
import { IdDigitRow } from './overlayMarks.tsx'

const STATUS_TONES = { heard: 'muted', asked: 'message', answered: 'plain', silent: 'failed' } as const

/**
 * Shows, beside each candidate of a lookup, the bits that differ from the key, the XOR distance, and the query status.
 */
export function KademliaXorDistancePanel({
  request,
  rules,
  tree,
  box,
}: OverlayRequestPanelProps & { tree: IdTreeLayout }) {
  const { bits, k } = rules
  const { task, candidates, origin } = request
  const { key } = task

  // The width of the column with the XOR distance. The column is omitted if IDs have more than 16 bits, because the
  // highlighted bits are then easier to compare than a long decimal number.
  const distanceWidth = bits <= 16 ? Math.max(32, estimateDhtTextWidth(2 ** bits) + 8) : 0
  const statusWidth = box.width > 204 ? 84 : 0
  const distanceX = box.x + box.width - 6 - statusWidth
  const bitsWidth = box.width - 6 - distanceWidth - statusWidth
  const pitch = clamp(bitsWidth / bits, 14, 25)
  const maxBits = Math.floor(bitsWidth / pitch + 0.01)
  const row = (id: DhtId, y: number, marks: 'prefix' | 'difference') =>
    maxBits >= 4 && (
      <IdDigitRow
        x={box.x}
        y={y}
        boxes={compareIdDigitsWithKey(id, key, { bits, digitBits: 1 }, maxBits)}
        pitch={pitch}
        height={Math.min(22, tree.pitch - 3)}
        marks={marks}
      />
    )
  const best = candidates.filter(({ status }) => status !== 'silent').slice(0, k)
  return (
    <>
      <SmallFigureText x={box.x - 8} y={box.y} anchor="end" tone="key" text={formatRequestTarget(request)} />
      {row(key, box.y, 'prefix')}
      {distanceWidth > 0 && <SmallFigureText x={distanceX} y={box.y} anchor="end" tone="muted" text="XOR" />}
      {candidates.map((candidate) => {
        const y = tree.leaves.get(candidate.id)?.y
        if (y === undefined) return null
        return (
          <g key={candidate.id} data-candidate={candidate.id}>
            {row(candidate.id, y, 'difference')}
            {distanceWidth > 0 && (
              <SmallFigureText
                x={distanceX}
                y={y}
                anchor="end"
                tone={best.includes(candidate) ? 'strong' : 'muted'}
                text={xorDistance(candidate.id, key)}
              />
            )}
            {statusWidth > 0 && (
              <SmallFigureText
                x={distanceX + 9}
                y={y}
                tone={STATUS_TONES[candidate.status]}
                text={candidate.id === origin ? 'origin' : KADEMLIA_CANDIDATE_LABELS[candidate.status]}
              />
            )}
          </g>
        )
      })}
    </>
  )
}
