import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { createCrossMarkSvgPath } from '../../../scene/graphics/geometry.ts'
import { CenteredText } from '../../mapreduce/components/shapes.tsx'
import type { DatanodeShape } from '../layout/diskBlocks.ts'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import type { HdfsLayout } from '../layout/hdfsLayout.ts'
import styles from './figure.module.css'
import { HdfsBlockIcon, iconStyleOfDiskBlock } from './HdfsBlockIcon.tsx'
import { nodeCardAttributes } from './nodeCardAttributes.ts'

const SHOWN_HEARTBEATS = 5

interface CardPartProps {
  mark: DatanodeShape
  layout: HdfsLayout
}

/** Draws a pulse for each recent heartbeat of a datanode. If the heartbeats have stopped, a label says for how long. */
function DatanodeHeartbeats({ mark, layout: { zoom, fontSizes } }: CardPartProps) {
  const y = mark.heartbeatY
  if (y === undefined) return null
  const fontSize = fontSizes.small
  const { missed, silent_s, isUp } = mark.viewModel
  const start = mark.x + 12 * zoom
  const end = mark.x + mark.width - 12 * zoom
  const pitch = (end - start) / SHOWN_HEARTBEATS
  const received = Math.max(0, SHOWN_HEARTBEATS - missed)
  const label = `silent for ${silent_s} s`
  const labelWidth = estimateTextWidth(label, fontSize) + 8 * zoom
  const cross = 5 * zoom
  const right = missed > 0 ? end - 2 * cross - 6 * zoom : end
  const hasLabel = missed > 0 && labelWidth < end - start - 3 * cross
  const left = right - labelWidth
  let path = `M${start} ${y}`
  for (let i = 0; i < received; i++) {
    const at = start + (i + 0.5) * pitch - 6 * zoom
    if (hasLabel && at + 14 * zoom > left) break
    path += `H${at}l${3 * zoom} ${-6 * zoom} ${4 * zoom} ${11 * zoom} ${3 * zoom} ${-8 * zoom} ${2 * zoom} ${3 * zoom}`
  }
  return (
    <g className={`${styles.heartbeats} ${missed > 0 || !isUp ? styles.silent : ''}`}>
      <path d={`${path}H${hasLabel ? left : right}`} />
      {hasLabel && (
        <text x={right} y={y} dy="0.35em" fontSize={fontSize}>
          {label}
        </text>
      )}
      {missed > 0 && <path d={createCrossMarkSvgPath({ x: end - cross, y }, cross)} />}
    </g>
  )
}

/** A datanode with the blocks on its disk. */
export function DatanodeCard({ mark, drawing }: { mark: DatanodeShape; drawing: HdfsFigureAtStep }) {
  const { viewModel, x, y, width, height, id, blockShapes, free, count, disk } = mark
  const { layout, block } = drawing

  const hasCurrentBlock = viewModel.blocks.some((other) => other.id === block)
  const { zoom, fontSizes } = layout
  return (
    <g {...nodeCardAttributes(drawing.viewModel, viewModel.name)} data-has-current-block={hasCurrentBlock}>
      <rect className={styles.frame} x={x} y={y} width={width} height={height} rx={9 * zoom} />
      {!mark.isTiny && <rect className={styles.id} {...id} rx={id.height / 2} />}
      <CenteredText box={id} className={styles.name} fontSize={mark.fontSize}>
        {truncateTextToWidth(viewModel.name, id.width, mark.fontSize)}
      </CenteredText>
      {mark.fill && viewModel.disk !== undefined && (
        <text className={styles.fill} {...mark.fill} dy="0.7em" fontSize={fontSizes.small}>
          {Math.round((100 * viewModel.used) / viewModel.disk)}%
        </text>
      )}
      <HadoopDaemonBoxes mark={mark} layout={layout} />
      {free.map((box, i) => (
        <HdfsBlockIcon key={i} box={box} look="free" />
      ))}
      {blockShapes.map((sheet) => (
        <g key={sheet.id} data-node={sheet.id} data-block={`${sheet.id} ${viewModel.name}`} data-look={sheet.status}>
          <HdfsBlockIcon
            box={sheet}
            look={iconStyleOfDiskBlock(sheet, block)}
            label={sheet.label}
            size={Math.max(13, (sheet.height > 70 * zoom ? 20 : sheet.height > 40 * zoom ? 15 : 14) * zoom)}
          />
        </g>
      ))}
      {count !== undefined && (
        <CenteredText box={disk} className={styles.plain} x={disk.x} fontSize={fontSizes.text}>
          {mark.isTiny || disk.width < 70 * zoom ? count : formatCountWithSeparators(count, 'block')}
        </CenteredText>
      )}
      <DatanodeHeartbeats mark={mark} layout={layout} />
    </g>
  )
}

/** Draws the daemons of a worker machine above its local file system. */
function HadoopDaemonBoxes({ mark: { daemons, viewModel }, layout: { zoom, fontSizes } }: CardPartProps) {
  if (daemons === undefined) return null
  const { tasks } = viewModel
  const size = fontSizes.small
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
          <CenteredText box={box} fontSize={size}>
            {truncateTextToWidth(name, box.width * 1.1, size)}
          </CenteredText>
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
