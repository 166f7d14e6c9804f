import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { xorDistance } from '../../../protocols/overlays/kademlia/buckets.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import { compareIdDigitsWithKey } from '../layout/digitBoxes.ts'
import type { IdTreeLayout } from '../layout/idTree.ts'
import type { OverlayRequestPanelProps } from '../layout/overlayLayout.ts'
import { estimateDhtTextWidth } from '../layout/overlayLayout.ts'
import { KADEMLIA_CANDIDATE_LABELS } from '../model/progressTable.ts'
import { formatRequestTarget } from '../model/requestProgress.ts'
import { DhtFigureText } from './DhtFigureText.tsx'
import { IdDigitRow } from './IdDigitRow.tsx'

const TONES = { heard: 'faint', asked: 'ofMessage', answered: 'plain', silent: 'failed' } as const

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
      <DhtFigureText x={box.x - 8} y={box.y} anchor="end" tone="ofKey">
        {formatRequestTarget(request)}
      </DhtFigureText>
      {row(key, box.y, 'prefix')}
      {distanceWidth > 0 && (
        <DhtFigureText x={distanceX} y={box.y} anchor="end" tone="faint">
          XOR
        </DhtFigureText>
      )}
      {candidates.map((candidate) => {
        const y = tree.leaves.get(candidate.id)?.y
        if (y === undefined) return null
        return (
          <g key={candidate.id} data-candidate={candidate.id}>
            {row(candidate.id, y, 'difference')}
            {distanceWidth > 0 && (
              <DhtFigureText x={distanceX} y={y} anchor="end" tone={best.includes(candidate) ? 'strong' : 'faint'}>
                {xorDistance(candidate.id, key)}
              </DhtFigureText>
            )}
            {statusWidth > 0 && (
              <DhtFigureText x={distanceX + 9} y={y} tone={TONES[candidate.status]}>
                {candidate.id === origin ? 'origin' : KADEMLIA_CANDIDATE_LABELS[candidate.status]}
              </DhtFigureText>
            )}
          </g>
        )
      })}
    </>
  )
}
