import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth, truncateTextToWidth, wrapText } from '../../../scene/graphics/fitText.ts'
import { type PixelRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { useLectureTask } from '../../../store/presentedStop.ts'
import { CenteredText } from '../../mapreduce/components/shapes.tsx'
import { DAEMON_LABEL_HEIGHT } from '../layout/datanodeCard.ts'
import type { DatanodeShape } from '../layout/diskBlocks.ts'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import { NOTE_LINE_HEIGHT } from '../layout/hdfsLayout.ts'
import { describeDatanodeFailure } from '../model/datanodeNotes.ts'
import styles from './figure.module.css'
import { HdfsBlockIcon, iconStyleOfDiskBlock } from './HdfsBlockIcon.tsx'
import { nodeCardAttributes } from './nodeCardAttributes.ts'

/** A title needs this width to name the datanode's role and its disk usage. */
const WIDE_TITLE_WIDTH = 100

/** A datanode with the blocks on its disk, above a few words about its part in the current event. */
export function DatanodeCard({ mark, drawing }: { mark: DatanodeShape; drawing: HdfsFigureAtStep }) {
  const { viewModel, name, x, y, width, height, title, disk, daemons, blockShapes, free } = mark
  const { shadedBlocks, toggles, roles } = drawing
  // A task asks for a click on a datanode, and its blocks cover most of its card.
  const isTask = useLectureTask() !== undefined
  const { blocks, used } = viewModel
  const isWide = title.width >= WIDE_TITLE_WIDTH
  const fontSize = isWide && title.height > 30 ? 15 : 13
  const percent = toggles.disks && viewModel.disk !== undefined && `${Math.round((100 * used) / viewModel.disk)}%`
  const isOff = toggles.outage && !viewModel.isUp
  const titleWidth = isWide ? title.width - (percent ? (title.width > 170 ? 72 : 42) : 0) : width - 2
  const cause = isOff ? 'no power' : drawing.failedDisks.has(name) && 'disk failed'
  const names = [cause ? `${name}: ${cause}` : `${toggles.daemons ? 'Worker' : 'Datanode'} ${name}`, name]
  const isCauseInTitle = firstTextThatFits(names, titleWidth, fontSize) === names[0]
  const silence = cause && viewModel.silent_s === 0 ? undefined : describeDatanodeFailure(viewModel)
  // If the cause does not fit into the title, the note below the card names it.
  const failure = cause && (!isCauseInTitle || isOff) ? (isCauseInTitle ? 'disk intact' : cause) : silence
  const hasShadedBlock = blocks.some(({ id }) => shadedBlocks.has(id))
  return (
    <g
      {...nodeCardAttributes(drawing.viewModel, name)}
      data-involved={hasShadedBlock || shadedBlocks.size === 0}
      data-off={isOff || undefined}
      data-disk-failed={drawing.failedDisks.has(name) || undefined}
      data-shaded={hasShadedBlock && !blockShapes}
    >
      <title>{[name, cause, silence].filter(Boolean).join(', ')}</title>
      <rect className={styles.frame} x={x} y={y} width={width} height={height} rx={Math.min(10, width / 8)} />
      {title.height >= 14 && width >= 24 && (
        <CenteredText
          box={title}
          className={styles.name}
          {...(isWide ? { x: title.x } : { textAnchor: 'middle' })}
          fontSize={fontSize}
        >
          {firstTextThatFits(names, titleWidth, fontSize) ?? truncateTextToWidth(name, titleWidth, fontSize)}
        </CenteredText>
      )}
      {isWide && percent && (
        <CenteredText
          box={title}
          x={title.x + title.width}
          textAnchor="end"
          className={styles.blockId}
          fontSize={fontSize}
        >
          {title.width > 170 ? `${percent} full` : percent}
        </CenteredText>
      )}
      {daemons && <HadoopDaemonBoxes {...daemons} tasks={viewModel.tasks} />}
      {free.map((box, i) => (
        <rect key={i} className={styles.free} {...box} rx={3} />
      ))}
      {blockShapes?.map((block) => (
        <g
          key={block.id}
          data-node={isTask ? undefined : block.id}
          data-block={`${block.id} ${name}`}
          data-look={block.status}
        >
          <HdfsBlockIcon
            box={block}
            look={isOff ? 'unavailable' : iconStyleOfDiskBlock(block, shadedBlocks.has(block.id))}
            id={block.id}
            parts={block.parts}
            blockBytes={drawing.viewModel.blockBytes}
          />
        </g>
      ))}
      {blockShapes === undefined && disk.height >= 14 && (
        <CenteredText box={disk} className={styles.subtitle} textAnchor="middle" fontSize={13}>
          {firstTextThatFits([formatCountWithSeparators(blocks.length, 'block'), `${blocks.length}`], disk.width, 13)}
        </CenteredText>
      )}
      <DatanodeNote
        box={mark.note}
        className={isOff && isCauseInTitle ? styles.subtitle : failure ? styles.failure : styles.strong}
        texts={
          failure
            ? [!isCauseInTitle && !isOff && cause && silence && `${cause}, ${silence}`, failure]
            : [roles.get(name), !isWide && percent && `${percent} full`]
        }
      />
    </g>
  )
}

interface DatanodeNoteProps {
  box: PixelRect
  className: string | undefined
  texts: readonly (string | false | undefined)[]
}

/** Draws the first of the texts that fits into the box without a broken word or an ellipsis. */
function DatanodeNote({ box, className, texts }: DatanodeNoteProps) {
  const fontSize = box.width > 170 ? 15 : 13
  const lines = texts
    .filter((text) => typeof text === 'string')
    .filter((text) => text.split(' ').every((word) => estimateTextWidth(word, fontSize) <= box.width))
    .map((text) => wrapText(text, box.width, fontSize, Infinity))
    .find(({ length }) => length * NOTE_LINE_HEIGHT <= box.height)
  return lines?.map((line, i) => (
    <text
      key={i}
      className={className}
      x={rectCenter(box).x}
      y={box.y + fontSize + i * NOTE_LINE_HEIGHT - 1}
      textAnchor="middle"
      fontSize={fontSize}
    >
      {line}
    </text>
  ))
}

type DaemonBoxesProps = NonNullable<DatanodeShape['daemons']> & { tasks: readonly string[] }

/** Draws the two daemons of a worker machine: the tasktracker with its tasks, and the datanode around the disk. */
function HadoopDaemonBoxes({ tasktracker, datanode, tasks }: DaemonBoxesProps) {
  const running = tasks.length > 0 ? [`tasktracker: ${tasks.join(', ')}`, tasks.join(', ')] : []
  return (
    <g className={styles.daemons}>
      <g className={tasks.length > 0 ? styles.busy : undefined}>
        <rect {...tasktracker} rx={5} />
        <CenteredText box={tasktracker} fontSize={13}>
          {firstTextThatFits([...running, 'tasktracker', 'TT'], tasktracker.width, 13)}
        </CenteredText>
      </g>
      <rect {...datanode} rx={5} />
      <CenteredText box={{ ...datanode, height: DAEMON_LABEL_HEIGHT }} fontSize={13}>
        {firstTextThatFits(['datanode (Linux files)', 'datanode', 'DN'], datanode.width, 13)}
      </CenteredText>
    </g>
  )
}
