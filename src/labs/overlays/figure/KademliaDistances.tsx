import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { xorDistance } from '../../../protocols/overlays/kademlia/buckets.ts'
import type { OverlaySettings } from '../../../protocols/overlays/rules.ts'
import { estimateTextWidth } from '../../../scene/fitText.ts'
import type { PixelRect } from '../../../scene/geometry.ts'
import { digitBoxes } from '../drawing/digitBoxes.ts'
import { SMALL } from '../drawing/plan.ts'
import type { Tree } from '../drawing/tree.ts'
import { STATUS_WORDS } from '../picture/progress.ts'
import type { Quest } from '../picture/quest.ts'
import { soughtText } from '../picture/quest.ts'
import { DigitRow } from './DigitRow.tsx'
import { Words } from './Words.tsx'

const TONES = { heard: 'faint', asked: 'ofMessage', answered: 'plain', silent: 'failed' } as const

/**
 * Shows, beside each candidate of a lookup, the bits that differ from the key, the XOR distance, and the query status.
 */
export function KademliaDistances({
  request,
  rules: { bits, k },
  tree,
  box,
}: {
  request: Quest
  rules: OverlaySettings
  tree: Tree
  box: PixelRect
}) {
  const {
    task: { key },
    candidates,
    origin,
  } = request
  const right = box.x + box.width - 6
  // For long IDs, the leading bits are more informative than a decimal distance, so the distance column is omitted.
  const sums = bits <= 16 ? Math.max(32, estimateTextWidth(String(2 ** bits), SMALL) + 8) : 0
  const states = box.width > 204 ? 84 : 0
  const room = box.width - 6 - sums - states
  const pitch = Math.max(14, Math.min(25, room / bits))
  const most = Math.floor(room / pitch + 0.01)
  const row = (id: DhtId, y: number, marks: 'prefix' | 'difference') =>
    most >= 4 && (
      <DigitRow
        x={box.x}
        y={y}
        boxes={digitBoxes(id, key, { bits, digitBits: 1 }, most)}
        pitch={pitch}
        height={Math.min(22, tree.pitch - 3)}
        marks={marks}
      />
    )
  const best = candidates.filter(({ status }) => status !== 'silent').slice(0, k)
  return (
    <>
      <Words x={box.x - 8} y={box.y} anchor="end" tone="ofKey">
        {soughtText(request)}
      </Words>
      {row(key, box.y, 'prefix')}
      {sums > 0 && (
        <Words x={right - states} y={box.y} anchor="end" tone="faint">
          XOR
        </Words>
      )}
      {candidates.map((one) => {
        const y = tree.leaves.get(one.id)?.y
        return (
          y !== undefined && (
            <g key={one.id} data-candidate={one.id}>
              {row(one.id, y, 'difference')}
              {sums > 0 && (
                <Words x={right - states} y={y} anchor="end" tone={best.includes(one) ? 'strong' : 'faint'}>
                  {xorDistance(one.id, key)}
                </Words>
              )}
              {states > 0 && (
                <Words x={right - states + 9} y={y} tone={TONES[one.status]}>
                  {one.id === origin ? 'origin' : STATUS_WORDS[one.status]}
                </Words>
              )}
            </g>
          )
        )
      })}
    </>
  )
}
