import { LOAD_BALANCER_NODE, WEB_SERVER_NODES } from '../../../protocols/tiers/names.ts'
import type { TiersLayout } from '../layout/tiersLayout.ts'
import styles from './figure.module.css'

/** Draws the labels of the columns and the two tiers. */
export function TiersHeadings({
  plan: { x, border, nodeBoxes, isNarrow, isTiny, hasRowLabels },
  shards,
}: {
  plan: TiersLayout
  shards: number
}) {
  return (
    <>
      <g className={styles.heading} transform="translate(0 12)">
        <text>Users</text>
        {!isNarrow && (
          <text x={nodeBoxes.get(LOAD_BALANCER_NODE)?.x} textAnchor="middle">
            Balancer
          </text>
        )}
        <text x={nodeBoxes.get(WEB_SERVER_NODES[0])?.x} textAnchor="middle">
          {isNarrow ? 'Web' : 'Web servers'}
        </text>
        <text x={x.caches - 7} textAnchor="end">
          {hasRowLabels ? 'Shards' : `${shards} shards`}
        </text>
        {!isTiny && <text x={x.caches + 4}>Caches</text>}
        {!isNarrow && hasRowLabels && (
          <text x={x.shaft - 8} textAnchor="end">
            Reads
          </text>
        )}
      </g>
      <path className={styles.border} d={`M0 ${border}H${x.shaft + 12}`} />
      <text y={border - 7}>First tier{!isNarrow && ': in memory'}</text>
      <text y={border + 16}>Second tier{!isNarrow && ': on disk'}</text>
    </>
  )
}
