import { CircleAtPoint } from '../../dht/svgAtPoint.tsx'
import type { OverlayHopArrowShape } from '../layout/messageLayout.ts'
import { HOP_NUMBER_CIRCLE_RADIUS } from '../layout/messageLayout.ts'
import { DhtFigureText } from './DhtFigureText.tsx'
import styles from './figure.module.css'

/** Draws the path of a query so far, as numbered arrows. */
export function OverlayHopArrows({ hops }: { hops: readonly OverlayHopArrowShape[] }) {
  return (
    <g className={styles.hops}>
      {hops.map(({ number, path }) => (
        <path key={number} d={path} markerEnd="url(#head-finger)" data-hop={number} />
      ))}
      {hops.map(
        ({ number, at }) =>
          at && (
            <g key={number}>
              <CircleAtPoint at={at} r={HOP_NUMBER_CIRCLE_RADIUS} />
              <DhtFigureText {...at} anchor="middle">
                {number}
              </DhtFigureText>
            </g>
          ),
      )}
    </g>
  )
}
