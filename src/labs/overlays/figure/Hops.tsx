import type { HopMark } from '../drawing/traffic.ts'
import { HOP_RADIUS } from '../drawing/traffic.ts'
import styles from './figure.module.css'
import { Words } from './Words.tsx'

/** Draws the path of a query so far, as numbered arrows. */
export function Hops({ hops }: { hops: readonly HopMark[] }) {
  return (
    <g className={styles.hops}>
      {hops.map(({ number, path }) => (
        <path key={number} d={path} markerEnd="url(#head-finger)" data-hop={number} />
      ))}
      {hops.map(
        ({ number, at }) =>
          at && (
            <g key={number}>
              <circle cx={at.x} cy={at.y} r={HOP_RADIUS} />
              <Words {...at} anchor="middle">
                {number}
              </Words>
            </g>
          ),
      )}
    </g>
  )
}
