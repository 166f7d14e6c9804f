import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { crossPath } from '../../../scene/graphics/geometry.ts'
import type { DaemonBoxesLayout } from '../layout/datanodeCard.ts'
import type { DatanodeShape, DiskBlockShape } from '../layout/diskBlocks.ts'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import type { HdfsLayout } from '../layout/hdfsLayout.ts'
import styles from './figure.module.css'
import { type BlockIconStyle, HdfsBlockIcon } from './HdfsBlockIcon.tsx'

const SHOWN_HEARTBEATS = 5

/**
 * Draws the latest heartbeats that the namenode received from a datanode. If they have stopped, it shows for how long.
 */
function DatanodeHeartbeats({ mark, y, layout }: { mark: DatanodeShape; y: number; layout: HdfsLayout }) {
  const [zoom, fontSize] = [layout.zoom, layout.fontSizes.small]
  const { missed, silent_s, isUp } = mark.viewModel
  const start = mark.x + 12 * zoom
  const end = mark.x + mark.width - 12 * zoom
  const pitch = (end - start) / SHOWN_HEARTBEATS
  const received = Math.max(0, SHOWN_HEARTBEATS - missed)
  const label = missed > 0 ? `silent for ${silent_s} s` : ''
  const width = estimateTextWidth(label, fontSize) + 8 * zoom
  const cross = 5 * zoom
  const right = missed > 0 ? end - 2 * cross - 6 * zoom : end
  const hasLabel = missed > 0 && width < end - start - 3 * cross
  const left = right - width
  const isSilent = missed > 0 || !isUp
  let path = `M${start} ${y}`
  for (let i = 0; i < received; i++) {
    const at = start + (i + 0.5) * pitch - 6 * zoom
    if (hasLabel && at + 14 * zoom > left) break
    path += `H${at}l${3 * zoom} ${-6 * zoom} ${4 * zoom} ${11 * zoom} ${3 * zoom} ${-8 * zoom} ${2 * zoom} ${3 * zoom}`
  }
  return (
    <g className={`${styles.heartbeats} ${isSilent ? styles.silent : ''}`}>
      <path d={`${path}H${hasLabel ? left : right}`} />
      {hasLabel && (
        <text x={right} y={y} dy="0.35em" fontSize={fontSize}>
          {label}
        </text>
      )}
      {missed > 0 && <path d={crossPath({ x: end - cross, y }, cross)} />}
    </g>
  )
}

/** A datanode with the blocks on its disk. */
export function DatanodeCard({ mark, drawing }: { mark: DatanodeShape; drawing: HdfsFigureAtStep }) {
  const { viewModel, x, y, width, height, id, blockShapes, free, count, disk } = mark
  const { layout, block, viewModel: hdfs } = drawing
  const { zoom, fontSizes } = layout
  const isActive = hdfs.active.has(viewModel.name)
  const looks = [styles.card, !viewModel.isUp && styles.down, isActive && styles.active]
  return (
    <g
      className={looks.filter(Boolean).join(' ')}
      data-node={viewModel.name}
      data-standing={viewModel.isUp ? 'up' : 'down'}
    >
      <rect className={styles.frame} x={x} y={y} width={width} height={height} rx={9 * zoom} />
      {!mark.isTiny && <rect className={styles.id} {...id} rx={mark.hasRole ? 8 * zoom : id.height / 2} />}
      {mark.hasRole && (
        <text className={styles.fill} x={id.x + id.width / 2} y={id.y + id.height * 0.4} fontSize={fontSizes.small}>
          datanode
        </text>
      )}
      <text
        className={styles.name}
        x={id.x + id.width / 2}
        y={id.y + id.height * (mark.hasRole ? 0.71 : 0.5)}
        dy="0.35em"
        fontSize={mark.fontSize}
      >
        {truncateTextToWidth(viewModel.name, id.width, mark.fontSize)}
      </text>
      {mark.fill && viewModel.disk !== undefined && (
        <text className={styles.fill} {...mark.fill} dy="0.7em" fontSize={fontSizes.small}>
          {Math.round((100 * viewModel.used) / viewModel.disk)}%
        </text>
      )}
      {mark.daemons && (
        <HadoopDaemonBoxes daemons={mark.daemons} tasks={viewModel.tasks} size={fontSizes.small} zoom={zoom} />
      )}
      {free.map((box, i) => (
        <HdfsBlockIcon key={i} box={box} look="free" />
      ))}
      {blockShapes.map((sheet) => (
        <g key={sheet.id} data-node={sheet.id} data-block={`${sheet.id} ${viewModel.name}`} data-look={sheet.status}>
          <HdfsBlockIcon
            box={sheet}
            look={lookOf(sheet, block)}
            label={sheet.label}
            size={Math.max(13, (sheet.height > 70 * zoom ? 20 : sheet.height > 40 * zoom ? 15 : 14) * zoom)}
          />
        </g>
      ))}
      {count !== undefined && (
        <text className={styles.plain} x={disk.x} y={disk.y + disk.height / 2} dy="0.35em" fontSize={fontSizes.text}>
          {mark.isTiny || disk.width < 70 * zoom ? count : formatCountWithSeparators(count, 'block')}
        </text>
      )}
      {mark.heartbeatY !== undefined && <DatanodeHeartbeats mark={mark} y={mark.heartbeatY} layout={layout} />}
    </g>
  )
}

function lookOf({ id, status }: DiskBlockShape, chosen: string | undefined): BlockIconStyle {
  return status === 'stored' ? (id === chosen ? 'chosen' : 'plain') : status
}

interface HadoopDaemonBoxesProps {
  daemons: DaemonBoxesLayout
  tasks: readonly string[]
  size: number
  zoom: number
}

/** Draws the daemons of a worker machine above its local file system. */
function HadoopDaemonBoxes({ daemons, tasks, size, zoom }: HadoopDaemonBoxesProps) {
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
