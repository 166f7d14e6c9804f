import type { Thread } from '../drawing/thread.ts'
import styles from './Words.module.css'

/** Draws the path of the followed word. The line is thicker for a higher count. */
export function ThreadLines({ thread }: { thread: Thread }) {
  return thread.marks.map(({ name, line, width, hasCome }) => (
    <path
      key={name}
      className={hasCome ? styles.thread : styles.threadToCome}
      data-thread={name}
      d={line}
      strokeWidth={hasCome ? width : Math.min(width, 2)}
    />
  ))
}
