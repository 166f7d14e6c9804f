import { useMemo } from 'react'
import type { World } from '../../../engine/kernel/world.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import type { OpenRun } from '../../../store/opened.ts'
import { useView } from '../../../store/view.ts'
import { workersIn } from '../picture/picture.ts'
import { beatLine, heartbeatsOf } from '../timeline/heartbeats.ts'
import { seconds, workerWords } from '../words.ts'
import styles from './Workers.module.css'

/** The number of heartbeats that fit on the line. */
const BEATS = 5
const LINE_WIDTH = 84

/** The task of each worker, and the heartbeats that the master has received from it. */
export function Workers({ opened }: { opened: OpenRun }) {
  const world = opened.frame as World<MapReduceState>
  const { heartbeat_s } = opened.scenario.config as MapReduceConfig
  const selected = useView((view) => view.selected)
  const select = useView((view) => view.select)
  const workers = useMemo(() => workersIn(world), [world])
  const window_us = BEATS * heartbeat_s * 1e6
  return (
    // A long list scrolls. The box is focusable so that it can be scrolled with the keyboard.
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard
    <div className={styles.workers} tabIndex={0} role="region" aria-label="Workers">
      <table>
        <thead className="visually-hidden">
          <tr>
            <th scope="col">Worker</th>
            <th scope="col">Current task</th>
            <th scope="col">Heartbeats, sent every {heartbeat_s} s</th>
            <th scope="col">Time since the last heartbeat</th>
          </tr>
        </thead>
        <tbody>
          {workers.map((worker) => {
            const words = workerWords(world, worker)
            const failed = words.status === 'failed'
            const heard = heartbeatsOf(opened.recording, opened.cursor, worker, world.now_us, window_us)
            return (
              <tr key={worker} className={failed ? styles.failed : ''} data-worker={worker}>
                <th scope="row">
                  <button type="button" aria-pressed={worker === selected} onClick={() => select(worker)}>
                    {worker}
                  </button>
                </th>
                <td className={styles.doing} title={words.text}>
                  {words.text}
                </td>
                <td>
                  <svg width={LINE_WIDTH} height="22" viewBox={`0 0 ${LINE_WIDTH} 22`} aria-hidden="true">
                    <path d={beatLine(heard.times, world.now_us, window_us, LINE_WIDTH)} />
                    {failed && <path d={`M${LINE_WIDTH - 10} 6l8 12m0 -12l-8 12`} />}
                  </svg>
                </td>
                <td className={styles.ago}>{heard.ago_us === undefined ? '–' : seconds(heard.ago_us)}</td>
              </tr>
            )
          })}
        </tbody>
      </table>
    </div>
  )
}
