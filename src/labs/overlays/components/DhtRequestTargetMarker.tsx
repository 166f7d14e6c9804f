import type { Point } from '../../../scene/graphics/geometry.ts'
import { CircleAtPoint } from '../../dht/svgAtPoint.tsx'
import { svgDiamondPath } from '../layout/curves.ts'
import type { OverlayRequestProgress } from '../model/requestProgress.ts'
import { isRequestTargetAKey } from '../model/requestProgress.ts'
import styles from './figure.module.css'

/** Marks the target of a request, with a diamond for a key or a small circle for any other ID. */
export function DhtRequestTargetMarker({ request, at }: { request: OverlayRequestProgress; at: Point }) {
  return isRequestTargetAKey(request) ? (
    <path className={styles.sought} d={svgDiamondPath(at, 7.5)} />
  ) : (
    <CircleAtPoint className={styles.pointer} at={at} r={4} />
  )
}
