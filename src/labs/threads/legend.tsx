import type { LegendEntry } from '../lab.ts'
import { BlockedOnLine, WaitForGraphArrow } from './components/threadShapes.tsx'

const arrow = (isDead: boolean) => <WaitForGraphArrow from="A" to="B" path="M6 26Q32 -6 58 26" isDead={isDead} />

export const threadsLegend: readonly LegendEntry[] = [
  {
    drawing: arrow(false),
    name: 'Waits for',
    meaning:
      'The arrow starts at a blocked thread. It points to a thread that could unblock it, such as the thread that holds the lock.',
  },
  { drawing: arrow(true), name: 'Blocked forever', meaning: 'A red arrow shows a wait that can never end.' },
  {
    drawing: <BlockedOnLine d="M4 16H60" isDead={false} />,
    name: 'Blocked on',
    meaning:
      'The line connects a blocked thread to the object that it waits for: a lock, semaphore, condition variable or barrier.',
  },
]
