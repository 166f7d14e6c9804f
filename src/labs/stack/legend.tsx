import type { LegendEntry } from '../lab.ts'
import { TaskOrBlockTile, type TaskOrBlockTileStyle } from './components/TaskOrBlockTile.tsx'

const tile = (tone: TaskOrBlockTileStyle, label: string, round: number) => (
  <TaskOrBlockTile box={{ x: 6, y: 4, width: 52, height: 24 }} tone={tone} round={round} wordings={[label]} />
)

export const stackLegend: readonly LegendEntry[] = [
  {
    drawing: tile('running', 'm0', 12),
    name: 'Task',
    meaning: 'A map or reduce task. The CPU and memory that it uses are shown below it.',
  },
  {
    drawing: tile('offered', '4', 3),
    name: 'Offer',
    meaning: 'Resources of this machine that Mesos has offered to a framework.',
  },
  {
    drawing: tile('other', 'MPI', 3),
    name: 'Another framework',
    meaning: 'Resources that another framework uses, so the job cannot have them.',
  },
  {
    drawing: <TaskOrBlockTile box={{ x: 20, y: 3, width: 24, height: 26 }} tone="read" wordings={['1']} />,
    name: 'Block',
    meaning: 'A replica of an HDFS block. The box is filled in when the current map task reads this replica.',
  },
  {
    drawing: tile('held', 'rose 4', 5),
    name: 'Word count',
    meaning: 'A word and its count. The box is filled in when this replica has answered the current request.',
  },
  {
    drawing: tile('due', 'rose', 5),
    name: 'Pending replica',
    meaning: 'A word count or block that belongs on this machine but has not arrived yet.',
  },
  {
    drawing: tile('again', 'm0', 12),
    name: 'Restored',
    meaning: 'A new task or replica. It replaces one that was lost in a crash.',
  },
]
