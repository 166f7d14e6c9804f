import { formatTruncatedList } from '../../../../protocols/mapreduce/text/phrases.ts'
import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import { TONES } from '../../../../scene/graphics/tones.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import type { JobFigureAtStep } from '../../layout/jobFrameLayout.ts'
import { JOB_TEXT_SIZE } from '../../layout/jobLayout.ts'
import { bodyOfJobBox } from '../../layout/text/boxText.ts'
import type { JobViewModel } from '../../model/jobViewModel.ts'
import type { MapTaskViewModel } from '../../model/mapTasks.ts'
import styles from './boxes.module.css'
import { WrappedBoxText } from './boxParts.tsx'

interface MapTaskActivityProps {
  map: MapTaskViewModel
  box: PixelRect
  drawing: JobFigureAtStep
}

/** The smallest and the largest height of a label with its progress bar. */
const ROW_HEIGHTS = { min: 26, max: 36 } as const

/** Shows what a map task does while it has no pairs. An attempt that runs map has a progress bar. */
export function MapTaskActivity({ map, box, drawing: { layout, viewModel } }: MapTaskActivityProps) {
  const { x, y, width, height } = bodyOfJobBox(box, layout)
  const rowHeight = Math.min(ROW_HEIGHTS.max, height / map.progress.length)
  const hasBackup = map.progress.length > 1
  const isMapping = map.progress.length > 0 && (hasBackup || map.activity === 'mapping')
  if (!isMapping || rowHeight < ROW_HEIGHTS.min)
    return <WrappedBoxText text={describeActivity(map, viewModel)} box={box} layout={layout} />
  return map.progress.map(({ worker, fraction }, i) => {
    const bar = { x, y: y + i * rowHeight + 19, height: 6, rx: 3 }
    const labels = hasBackup ? [`${i > 0 ? 'Backup' : 'Original'} on ${worker}`, worker] : ['Running map', 'Running']
    return (
      <g key={worker} data-backup={i > 0}>
        <FigureText x={x} y={bar.y - 10.5} width={width} size={JOB_TEXT_SIZE} tone="muted" text={labels} />
        <g data-progress>
          <rect {...bar} width={width} fill="var(--sunken)" />
          <rect
            {...bar}
            className={styles.progress}
            width={Math.max(bar.height, width * fraction)}
            fill={TONES[i > 0 ? 'joining' : 'muted'].line}
          />
        </g>
      </g>
    )
  })
}

function describeActivity(map: MapTaskViewModel, { splits, job }: JobViewModel): string {
  const { index, worker = '', activity } = map
  if (map.down) return `Worker ${worker} has crashed.${map.backup ? ` A backup runs on ${map.backup}.` : ''}`
  const { hosts = [], lostHosts = [] } = splits[index] ?? {}
  if (map.status === 'waiting' && hosts.length === 0 && lostHosts.length > 0)
    return `Split ${index} was only on ${formatTruncatedList(lostHosts)}.`
  if (map.status === 'waiting') return job?.phase === 'failed' ? 'The job has failed.' : 'Waiting for a free slot'
  if (map.lineOf !== undefined) return `Map task ${map.lineOf} reads this text.`
  if (map.pairs === 0) return 'No pairs'
  const isLocal = hosts.includes(worker)
  if (activity === 'starting')
    return `Starts on ${worker}, which ${isLocal ? 'stores' : 'must fetch'} split\u00a0${index}`
  if (activity === 'reading') return `Reading split ${index} ${isLocal ? 'from the local disk' : 'over the network'}`
  return activity === 'mapping' ? 'Running map' : ''
}
