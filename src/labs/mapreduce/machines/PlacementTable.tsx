import { explainRemoteRead } from '../../../narration/mapreduce/placement/placementSentences.ts'
import { isRemoteRead } from '../../../narration/mapreduce/placement/taskPlacements.ts'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { formatTruncationNote, MAX_JOB_TABLE_ROWS } from '../components/JobTable.tsx'
import type { PlacedTask } from './machinesModel.ts'
import { formatPlacedTask, formatReasonForPlacedTask } from './machinesScene.ts'

/** The table view of the Machines view. */
export function PlacementTable({ placements }: { placements: readonly PlacedTask[] }) {
  return (
    <TableView>
      <DataTable
        caption={`Placed tasks${formatTruncationNote(placements.length)}`}
        titles={['Task', 'Worker', 'Status', 'Reason']}
        rows={placements.slice(0, MAX_JOB_TABLE_ROWS).map((task) => ({
          'data-row': task.id,
          cells: [
            formatPlacedTask(task),
            task.worker,
            task.state === 'running' && !task.hasArrived ? 'assigned' : task.state,
            `${formatReasonForPlacedTask(task)}${isRemoteRead(task) ? `: ${explainRemoteRead(task, true)}` : ''}`,
          ],
        }))}
      />
    </TableView>
  )
}
