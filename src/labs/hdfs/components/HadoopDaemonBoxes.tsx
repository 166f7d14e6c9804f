import { truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { DaemonBoxesLayout } from '../layout/datanodeCard.ts'
import styles from './figure.module.css'

interface HadoopDaemonBoxesProps {
  daemons: DaemonBoxesLayout
  tasks: readonly string[]
  size: number
  zoom: number
}

/** Draws the daemons of a worker machine above its local file system. */
export function HadoopDaemonBoxes({ daemons, tasks, size, zoom }: HadoopDaemonBoxesProps) {
  const { tasktracker, datanode, files, isNamed, label } = daemons
  const tracker = isNamed ? 'tasktracker' : 'TT'
  const isBusy = tasks.length > 0
  return (
    <g className={styles.daemons}>
      {[
        { box: tasktracker, name: isBusy ? `${tracker}: ${tasks.join(', ')}` : tracker },
        { box: datanode, name: isNamed ? 'datanode' : 'DN' },
      ].map(({ box, name }) => (
        <g key={name} className={isBusy && box === tasktracker ? styles.busy : undefined}>
          <rect {...box} rx={5 * zoom} />
          <text x={box.x + box.width / 2} y={box.y + box.height / 2} dy="0.35em" fontSize={size}>
            {truncateTextToWidth(name, box.width * 1.1, size)}
          </text>
        </g>
      ))}
      <rect {...files} rx={5 * zoom} />
      {label && (
        <text className={styles.end} {...label} dy="0.35em" fontSize={size}>
          Linux file system
        </text>
      )}
    </g>
  )
}
