import type { LegendEntry } from '../lab.ts'
import { ChangedFieldHighlight, DurableFieldIcon, FieldValueText, RunningTimerIcon } from './components/cardParts.tsx'
import styles from './components/figure.module.css'

const CHANGED_FIELD = { name: 'count', value: '2', oldValue: '1', isDurable: false, isLost: false }

export const customProtocolLegend: readonly LegendEntry[] = [
  {
    drawing: (
      <g data-active>
        <rect className={styles.card} x={6} y={3} width={52} height={26} rx={6} />
      </g>
    ),
    name: 'Card',
    meaning:
      'The state of one node. A bold outline marks the node that ran a handler in this step. To see a shortened value in full, select the node or open the table view.',
  },
  {
    drawing: (
      <g className={styles.figure}>
        <ChangedFieldHighlight x={6} y={6} width={52} height={20} />
        <FieldValueText field={CHANGED_FIELD} line={{ oldText: '1', text: '2' }} x={52} y={16} />
      </g>
    ),
    name: 'Changed field',
    meaning: 'The value before this step, and the value after it.',
  },
  {
    drawing: <path className={styles.arrival} d="M4 16H56" markerEnd="url(#head-route)" />,
    name: 'Received message',
    meaning: 'This message has caused the step.',
  },
  {
    drawing: <DurableFieldIcon x={32} y={16} />,
    name: 'Durable field',
    meaning: 'The field survives a crash. A crash resets every other field to its initial value.',
  },
  {
    drawing: <RunningTimerIcon x={32} y={16} />,
    name: 'Timer',
    meaning: 'The timer that fires next at this node, and the time until it fires. “+1” means one more timer.',
  },
  {
    drawing: <path className={styles.partition} d="M4 16H60" />,
    name: 'Network partition',
    meaning: 'Messages between the two sides of this line are lost.',
  },
]
