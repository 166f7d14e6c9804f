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
  const { picture, x, y, width, height, id, sheets, free, count, disk } = mark
  const { layout, block, picture: hdfs } = drawing
  const { zoom, letters } = layout
  const isActive = hdfs.active.has(picture.name)
  const looks = [styles.card, !picture.isUp && styles.down, isActive && styles.active]
  return (
    <g
      className={looks.filter(Boolean).join(' ')}
      data-node={picture.name}
      data-standing={picture.isUp ? 'up' : 'down'}
    >
      <rect className={styles.frame} x={x} y={y} width={width} height={height} rx={9 * zoom} />
      {!mark.isTiny && <rect className={styles.id} {...id} rx={mark.hasRole ? 8 * zoom : id.height / 2} />}
      {mark.hasRole && (
        <text className={styles.fill} x={id.x + id.width / 2} y={id.y + id.height * 0.4} fontSize={letters.small}>
          datanode
        </text>
      )}
      <text
        className={styles.name}
        x={id.x + id.width / 2}
        y={id.y + id.height * (mark.hasRole ? 0.71 : 0.5)}
        dy="0.35em"
        fontSize={mark.letter}
      >
        {fitText(picture.name, id.width, mark.letter)}
      </text>
      {mark.fill && picture.disk !== undefined && (
        <text className={styles.fill} {...mark.fill} dy="0.7em" fontSize={letters.small}>
          {Math.round((100 * picture.used) / picture.disk)}%
        </text>
      )}
      {mark.daemons && <DaemonBoxes daemons={mark.daemons} tasks={picture.tasks} size={letters.small} zoom={zoom} />}
      {free.map((box, i) => (
        <Sheet key={i} box={box} look="free" />
      ))}
      {sheets.map((sheet) => (
        <g key={sheet.id} data-node={sheet.id} data-block={`${sheet.id} ${picture.name}`} data-look={sheet.standing}>
          <Sheet
            box={sheet}
            look={lookOf(sheet, block)}
            label={sheet.label}
            size={Math.max(13, (sheet.height > 70 * zoom ? 20 : sheet.height > 40 * zoom ? 15 : 14) * zoom)}
          />
        </g>
      ))}
      {count !== undefined && (
        <text className={styles.plain} x={disk.x} y={disk.y + disk.height / 2} dy="0.35em" fontSize={letters.text}>
          {mark.isTiny || disk.width < 70 * zoom ? count : counted(count, 'block')}
        </text>
      )}
      {mark.beatY !== undefined && <Beats mark={mark} y={mark.beatY} zoom={zoom} letter={letters.small} />}
    </g>
  )
}

function lookOf({ id, standing }: SheetMark, chosen: string | undefined): SheetLook {
  return standing === 'stored' ? (id === chosen ? 'chosen' : 'plain') : standing
}
