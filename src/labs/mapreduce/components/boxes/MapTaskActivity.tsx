import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import { TONES } from '../../../../scene/graphics/tones.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { JOB_TEXT_SIZE, type JobLayout } from '../../layout/jobLayout.ts'
import { bodyOfJobBox } from '../../layout/text/boxText.ts'
import type { MapTaskData } from './boxData.ts'
import styles from './boxes.module.css'
import { WrappedBoxText } from './boxParts.tsx'

interface MapTaskActivityProps extends Pick<MapTaskData, 'map' | 'activity'> {
  box: PixelRect
  layout: JobLayout
}

/** The smallest and the largest height of a label with its progress bar. */
const ROW_HEIGHTS = { min: 26, max: 36 } as const

/** Shows what a map task does while it has no pairs. An attempt that runs map has a progress bar. */
export function MapTaskActivity({ map, activity, box, layout }: MapTaskActivityProps) {
  const { x, y, width, height } = bodyOfJobBox(box, layout)
  const rowHeight = Math.min(ROW_HEIGHTS.max, height / map.progress.length)
  const hasBackup = map.progress.length > 1
  const isMapping = map.progress.length > 0 && (hasBackup || map.activity === 'mapping')
  if (!isMapping || rowHeight < ROW_HEIGHTS.min) return <WrappedBoxText text={activity} box={box} layout={layout} />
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
