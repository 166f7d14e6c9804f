import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { DatanodeShape, DiskBlockShape } from '../layout/diskBlocks.ts'
import type { HdfsFigureShapes } from '../layout/hdfsFrameLayout.ts'
import { DatanodeHeartbeats } from './DatanodeHeartbeats.tsx'
import styles from './figure.module.css'
import { HadoopDaemonBoxes } from './HadoopDaemonBoxes.tsx'
import { type BlockIconStyle, HdfsBlockIcon } from './HdfsBlockIcon.tsx'

/** A datanode with the blocks on its disk. */
export function DatanodeCard({ mark, drawing }: { mark: DatanodeShape; drawing: HdfsFigureShapes }) {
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
      {mark.heartbeatY !== undefined && (
        <DatanodeHeartbeats mark={mark} y={mark.heartbeatY} zoom={zoom} fontSize={fontSizes.small} />
      )}
    </g>
  )
}

function lookOf({ id, status }: DiskBlockShape, chosen: string | undefined): BlockIconStyle {
  return status === 'stored' ? (id === chosen ? 'chosen' : 'plain') : status
}
