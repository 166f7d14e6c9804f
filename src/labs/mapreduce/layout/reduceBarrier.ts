import { maxOverItems } from '../../../engine/text/collections.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { countMapTasksBeforeBarrier } from '../model/mapTasks.ts'
import { countFetchedPartitions } from '../model/reduceTasks.ts'
import type { JobFigureShapes } from './messageCurves.ts'

/**
 * Returns the barrier between the reducers' fetched pairs and their reduce calls. It appears with the first map output.
 * Each reducer has its own gate, which opens when that reducer has the output of every map task.
 */
export function layOutReduceBarrier(
  { layout, titles, chips, viewModel }: JobFigureShapes,
  isSubject: boolean,
  addWorkerBox: PixelRect | undefined,
) {
  const { columns, gap, focus, reduceRows, nodeRow, space } = layout
  const { maps, reduces } = viewModel
  const heading = titles.find((title) => title.focus === 'shuffle')
  if (layout.scale === 'tiles' || !heading || columns.reduce.width === 0 || focus === 'input') return undefined
  const gates = reduces.flatMap(({ index, status }) => {
    const row = reduceRows[index]
    return row ? { ...row, isOpen: status === 'sorting' || status === 'writing' || status === 'done' } : []
  })
  const isOpen = gates.every((gate) => gate.isOpen)
  const done = maps.length - countMapTasksBeforeBarrier(maps, focus === 'shuffle')
  if (!isSubject && (focus === 'output' || done === 0)) return undefined
  const x = columns.reduce.x + columns.reduce.width + gap / 2
  const text = describeBarrier(
    gates,
    done,
    maps.length,
    reduces.some((reduce) => countFetchedPartitions(reduce) > 0),
  )
  const right = Math.min(space.width, x - 8)
  const [left, y] = layout.hasMasterRow
    ? [
        maxOverItems([...chips, ...(addWorkerBox ? [addWorkerBox] : [])], (box) => box.x + box.width),
        nodeRow.y + nodeRow.height / 2,
      ]
    : [heading.x + heading.width, heading.y + heading.height / 2]
  // Bold text is wider than its estimate.
  return { x, gates, isOpen, label: { x: right, y, width: (right - left - gap) / 1.06, text } }
}

/** Returns versions of the barrier's label, longest first. */
function describeBarrier(
  gates: readonly { isOpen: boolean }[],
  doneMaps: number,
  maps: number,
  hasFetched: boolean,
): string[] {
  const open = gates.filter(({ isOpen }) => isOpen).length
  if (open === gates.length) return ['Barrier open: every reducer has all its input', 'Barrier open', 'Barrier']
  if (open > 0) {
    const progress = `${open} of ${gates.length}`
    return [`Barrier: open for ${progress} reducers`, `Barrier: ${progress} open`, 'Barrier']
  }
  if (doneMaps === maps)
    return [
      'Barrier: a reducer must fetch all its input before it calls reduce',
      'Barrier: reduce waits for the shuffle',
      'Barrier: reduce waits',
      'Barrier',
    ]
  const progress = `${doneMaps} of ${maps}`
  return [
    `Barrier: ${hasFetched ? 'fetching has begun, but ' : ''}reduce waits for all map tasks (${progress} done)`,
    `Barrier: ${progress} map tasks done`,
    `Barrier: ${progress} done`,
    'Barrier',
  ]
}
