import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import type { IdTreeLayout } from '../layout/idTree.ts'
import type { KademliaBucketArea } from '../layout/kademliaLayout.ts'
import type { OverlayRequestProgress } from '../model/requestProgress.ts'
import { DhtFigureText, pickFirstLabelThatFits } from './DhtFigureText.tsx'
import { DhtRequestTargetMarker } from './DhtRequestTargetMarker.tsx'
import styles from './figure.module.css'

interface KademliaTreeProps {
  tree: IdTreeLayout
  request: OverlayRequestProgress | undefined
}

/** Draws the binary tree of IDs and highlights the path to the key. */
export function KademliaTree({ tree: { edges, key, level }, request }: KademliaTreeProps) {
  return (
    <>
      <path className={styles.branches} d={edges.map(({ path }) => path).join('')} />
      {key && <path className={styles.keyPath} d={key.path} />}
      {level >= 24 &&
        edges.map(({ path, bit, bitAt, leadsToKey }) => (
          <g key={path}>
            <rect className={styles.underBit} {...rectCenteredAt(bitAt, 12, 14)} rx={3} />
            <DhtFigureText {...bitAt} anchor="middle" tone={leadsToKey ? 'ofKey' : 'faint'}>
              {bit}
            </DhtFigureText>
          </g>
        ))}
      {key && request && <DhtRequestTargetMarker request={request} at={key.at} />}
    </>
  )
}

interface KademliaBucketAreasProps {
  bands: readonly KademliaBucketArea[]
  bits: number
  labelWidth: number
}

/**
 * Shades the part of the ID tree that each k-bucket covers, for the node whose routing table is shown. Labels must fit
 * in `labelWidth`.
 */
export function KademliaBucketAreas({ bands, bits, labelWidth }: KademliaBucketAreasProps) {
  return bands.map(({ bucket, box, known, live, isChanged }) => {
    const name = `bucket ${bucket}`
    const count = `${known} of ${formatWithSeparators(live)}`
    const isHigh = box.height >= 34
    const at = { x: box.x + 7, y: box.y + Math.min(13, box.height / (isHigh ? 4 : 2)) }
    return (
      <g key={bucket} data-bucket={bucket}>
        <rect className={isChanged ? styles.changed : styles.band} {...box} rx={5} />
        <DhtFigureText {...at} tone="strong">
          {pickFirstLabelThatFits(
            labelWidth,
            isHigh ? `${name}: 1/${2 ** (bits - bucket)} of IDs` : `${name}: ${count}`,
            name,
          )}
        </DhtFigureText>
        {isHigh && (
          <DhtFigureText x={at.x} y={at.y + 17}>
            {pickFirstLabelThatFits(labelWidth, `knows ${count} live nodes`, `knows ${count} nodes`, count)}
          </DhtFigureText>
        )}
      </g>
    )
  })
}
