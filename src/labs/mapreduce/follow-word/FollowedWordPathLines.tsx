import styles from './ClickableWords.module.css'
import type { FollowedWordPath } from './wordPath.ts'

/** Draws the path of the followed word. The line is thicker for a higher count. */
export function FollowedWordPathLines({ path }: { path: FollowedWordPath }) {
  return path.segments.map(({ name, line, width, isTraveled }) => (
    <path
      key={name}
      className={isTraveled ? styles.thread : styles.threadToCome}
      data-thread={name}
      d={line}
      strokeWidth={isTraveled ? width : Math.min(width, 2)}
    />
  ))
}
