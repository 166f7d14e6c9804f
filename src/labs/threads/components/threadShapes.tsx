import type { ThreadStatus } from '../../../protocols/threads/snapshot.ts'
import type { ThreadsViewModel } from '../model/threadsViewModel.ts'
import styles from './figure.module.css'

export function threadCssClasses({ survey, actor }: ThreadsViewModel, { name, phase }: ThreadStatus): string {
  return [
    styles.thread,
    styles[phase],
    name === actor && styles.actor,
    survey.blockedForever.includes(name) && styles.dead,
  ]
    .filter(Boolean)
    .join(' ')
}

/** An edge of the wait-for graph. */
export function WaitForGraphArrow({ from, to, d, isDead }: { from: string; to: string; d: string; isDead: boolean }) {
  return (
    <path
      className={isDead ? styles.deadEdge : styles.edge}
      d={d}
      markerEnd={`url(#head-${isDead ? 'wrong' : 'waiting'})`}
      data-waits={`${from} for ${to}`}
    />
  )
}
