import { FigureArrow } from '../../ui/marks/FigureArrow.tsx'
import type { LegendEntry } from '../lab.ts'
import { CUSTOM_PARTITION_PAINT } from './components/CustomProtocolFigure.tsx'
import {
  ChangedFieldHighlight,
  DurableFieldIcon,
  FieldValueText,
  paintNodeCard,
  RunningTimerIcon,
} from './components/cardParts.tsx'

const CHANGED_FIELD = { name: 'count', value: '2', oldValue: '1', isDurable: false, isLost: false }

export const customProtocolLegend: readonly LegendEntry[] = [
  {
    drawing: <rect x={6} y={3} width={52} height={26} rx={6} {...paintNodeCard({ isActive: true })} />,
    name: 'Card',
    meaning:
      'The state of one node. A bold outline marks the node that ran a handler in this step. To see a shortened value in full, select the node or open the table view.',
  },
  {
    drawing: (
      <>
        <ChangedFieldHighlight x={6} y={6} width={52} height={20} />
        <FieldValueText field={CHANGED_FIELD} line={{ oldText: '1', text: '2' }} x={52} y={16} />
      </>
    ),
    name: 'Changed field',
    meaning: 'The value before this step, and the value after it.',
  },
  {
    drawing: <FigureArrow path="M4 16L56 16" width={1.5} />,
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
    drawing: <path {...CUSTOM_PARTITION_PAINT} d="M4 16H60" />,
    name: 'Network partition',
    meaning: 'Messages between the two sides of this line are lost.',
  },
]
