import type { Point } from '../../../scene/geometry.ts'
import { diamondPath } from '../drawing/curves.ts'
import type { Quest } from '../picture/quest.ts'
import { seeksKey } from '../picture/quest.ts'
import styles from './figure.module.css'

/** Marks the target of a request, with a diamond for a key or a small circle for any other ID. */
export function Sought({ request, at }: { request: Quest; at: Point }) {
  return seeksKey(request) ? (
    <path className={styles.sought} d={diamondPath(at, 7.5)} />
  ) : (
    <circle className={styles.pointer} cx={at.x} cy={at.y} r={4} />
  )
}
