import { useChosenNode, useView } from '../../../store/view.ts'
import { Table } from '../../../ui/table/Table.tsx'
import { listWorkerNames } from '../model/jobViewModel.ts'
import { describeWorkerActivity } from '../text/statusText.ts'
import type { MapReduceRun } from '../typedRun.ts'
import styles from './WorkerStatusTable.module.css'

/** The task of each worker. */
export function WorkerStatusTable({ opened }: { opened: MapReduceRun }) {
  const world = opened.frame
  const selected = useChosenNode()
  const select = useView((view) => view.select)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard
    <div className={styles.workers} tabIndex={0} role="region" aria-label="Workers">
      <Table isCompact visuallyHidden="titles" titles={['Worker', 'Current task']}>
        {listWorkerNames(world).map((worker) => {
          const activity = describeWorkerActivity(world, worker)
          const failed = activity.status === 'failed'
          return (
            <tr key={worker} className={failed ? styles.failed : ''} data-worker={worker}>
              <th scope="row">
                <button type="button" aria-pressed={worker === selected} onClick={() => select(worker)}>
                  {worker}
                </button>
              </th>
              <td className={styles.doing} title={activity.text}>
                {activity.text}
              </td>
            </tr>
          )
        })}
      </Table>
    </div>
  )
}
