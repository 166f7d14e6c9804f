import { fitText } from '../../../../scene/fitText.ts'
import { counted } from '../../words.ts'
import type { DatanodeMark, SheetMark } from '../drawing/disks.ts'
import type { HdfsDrawing } from '../drawing/drawing.ts'
import { Beats } from './Beats.tsx'
import { DaemonBoxes } from './DaemonBoxes.tsx'
import styles from './figure.module.css'
import { Sheet, type SheetLook } from './Sheet.tsx'

/** A datanode with the blocks on its disk. */
export function Datanode({ mark, drawing }: { mark: DatanodeMark; drawing: HdfsDrawing }) {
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
        {fitText(viewModel.name, id.width, mark.fontSize)}
      </text>
      {mark.fill && viewModel.disk !== undefined && (
        <text className={styles.fill} {...mark.fill} dy="0.7em" fontSize={fontSizes.small}>
          {Math.round((100 * viewModel.used) / viewModel.disk)}%
        </text>
      )}
      {mark.daemons && (
        <DaemonBoxes daemons={mark.daemons} tasks={viewModel.tasks} size={fontSizes.small} zoom={zoom} />
      )}
      {free.map((box, i) => (
        <Sheet key={i} box={box} look="free" />
      ))}
      {blockShapes.map((sheet) => (
        <g key={sheet.id} data-node={sheet.id} data-block={`${sheet.id} ${viewModel.name}`} data-look={sheet.status}>
          <Sheet
            box={sheet}
            look={lookOf(sheet, block)}
            label={sheet.label}
            size={Math.max(13, (sheet.height > 70 * zoom ? 20 : sheet.height > 40 * zoom ? 15 : 14) * zoom)}
          />
        </g>
      ))}
      {count !== undefined && (
        <text className={styles.plain} x={disk.x} y={disk.y + disk.height / 2} dy="0.35em" fontSize={fontSizes.text}>
          {mark.isTiny || disk.width < 70 * zoom ? count : counted(count, 'block')}
        </text>
      )}
      {mark.heartbeatY !== undefined && (
        <Beats mark={mark} y={mark.heartbeatY} zoom={zoom} fontSize={fontSizes.small} />
      )}
    </g>
  )
}

function lookOf({ id, status }: SheetMark, chosen: string | undefined): SheetLook {
  return status === 'stored' ? (id === chosen ? 'chosen' : 'plain') : status
}
