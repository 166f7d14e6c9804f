import type { LegendEntry } from '../lab.ts'
import {
  fileIconSvgPath,
  LINEAGE_ARROW_PAINTS,
  RDD_PARTITION_PAINTS,
  SHUFFLE_FILE_PAINTS,
} from './components/lineagePaints.ts'

const partitionEntry = (look: keyof typeof RDD_PARTITION_PAINTS, name: string, meaning: string): LegendEntry => ({
  drawing: <rect x={8} y={4} width={48} height={24} rx={6} {...RDD_PARTITION_PAINTS[look]} />,
  name,
  meaning,
})

const arrowEntry = (paths: readonly string[], name: string, meaning: string): LegendEntry => ({
  drawing: paths.map((path) => <path key={path} d={path} {...LINEAGE_ARROW_PAINTS.used} />),
  name,
  meaning,
})

export const sparkLegend: readonly LegendEntry[] = [
  partitionEntry(
    'pending',
    'Pending partition',
    'No task has computed this partition of the RDD yet. Dashed pairs are still to be fetched. Yellow marks the RDD that the program has just defined.',
  ),
  partitionEntry(
    'computing',
    'Running task',
    'A task is fetching the inputs of this partition or computing it. A blue band marks the tasks of the current step.',
  ),
  partitionEntry(
    'passed',
    'Computed partition',
    'These records passed through a task. Spark did not keep them. Numbers are rounded.',
  ),
  partitionEntry('cached', 'Cached partition', 'The executor keeps these records in memory for later tasks.'),
  partitionEntry(
    'lost',
    'Lost partition',
    'The executor that held the cached partition or its shuffle file has crashed or is marked lost.',
  ),
  partitionEntry(
    'recomputed',
    'Recomputed partition',
    'A task computed the partition again, because it was lost or not cached.',
  ),

  arrowEntry(
    ['M8 16H56'],
    'Narrow dependency',
    'Each partition of the parent RDD is used by one partition of the child RDD.',
  ),
  arrowEntry(
    ['M8 16 56 5', 'M8 16 56 27'],
    'Wide dependency',
    'Each partition of the parent RDD sends records to every partition of the child RDD. This shuffle ends the stage.',
  ),
  {
    drawing: (
      <path
        {...SHUFFLE_FILE_PAINTS.stored}
        d={[2, 17].map((y) => fileIconSvgPath({ x: 27, y, width: 10, height: 13 })).join('')}
      />
    ),
    name: 'Shuffle file',
    meaning:
      'A task’s output on the executor’s disk. It has one block for each partition of the next RDD. If space allows, a block shows its records; “3 ×” means three equal records. A junction before the file shows the values that the task has combined.',
  },
]
