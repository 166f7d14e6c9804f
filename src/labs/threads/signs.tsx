import type { Sign } from '../lab.ts'
import styles from './figure/figure.module.css'
import { WaitArrow } from './figure/marks.tsx'

const arrow = (isDead: boolean) => <WaitArrow from="A" to="B" d="M6 26Q32 -6 58 26" isDead={isDead} />

export const threadsSigns: readonly Sign[] = [
  {
    drawing: arrow(false),
    name: 'Waits for',
    means:
      'An arrow from a blocked thread to the holder of its lock, or to each thread that could unblock it.',
  },
  { drawing: arrow(true), name: 'Deadlock', means: 'A red arrow shows a wait that can never end.' },
  {
    drawing: <path className={styles.waitsAt} d="M4 16H60" />,
    name: 'Blocked on',
    means:
      'A line from a blocked thread to the lock, semaphore, condition variable or barrier that blocks it.',
  },
]
