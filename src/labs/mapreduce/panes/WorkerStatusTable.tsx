import { useChosenNode, useView } from '../../../store/view.ts'
import { Table } from '../../../ui/table/Table.tsx'
import { listWorkerNames } from '../model/jobViewModel.ts'
import { describeWorkerActivity } from '../text/statusText.ts'
import { findRecentHeartbeats, heartbeatSvgPath } from '../timeline/heartbeats.ts'
import type { MapReduceRun } from '../typedRun.ts'
import styles from './WorkerStatusTable.module.css'

/** The number of heartbeat intervals that a worker's heartbeat graph covers. */
const SHOWN_HEARTBEATS = 5
const LINE_WIDTH = 84

/** The task of each worker, and the heartbeats that the master has received from it. */
export function WorkerStatusTable({ opened }: { opened: MapReduceRun }) {
  const world = opened.frame
  const { heartbeat_s } = opened.scenario.config
  const selected = useChosenNode()
  const select = useView((view) => view.select)
  const window_us = SHOWN_HEARTBEATS * heartbeat_s * 1e6
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard
    <div className={styles.workers} tabIndex={0} role="region" aria-label="Workers">
      <Table
        isCompact
        visuallyHidden="titles"
        titles={['Worker', 'Current task', `Heartbeats, sent every ${heartbeat_s} s`, 'Time since the last heartbeat']}
      >
        {listWorkerNames(world).map((worker) => {
          const activity = describeWorkerActivity(world, worker)
          const failed = activity.status === 'failed'
          const heartbeats = findRecentHeartbeats(opened.recording, opened.cursor, worker, world.now_us, window_us)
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
              <td>
                <svg width={LINE_WIDTH} height="22" viewBox={`0 0 ${LINE_WIDTH} 22`} aria-hidden="true">
                  <path d={heartbeatSvgPath(heartbeats.times, world.now_us, window_us, LINE_WIDTH)} />
                  {failed && <path d={`M${LINE_WIDTH - 10} 6l8 12m0 -12l-8 12`} />}
                </svg>
              </td>
              <td className={styles.ago}>
                {heartbeats.ago_us === undefined ? '–' : `${(heartbeats.ago_us / 1e6).toFixed(1)} s`}
              </td>
            </tr>
          )
        })}
      </Table>
    </div>
  )
}
