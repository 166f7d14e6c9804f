import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth, wrapText } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintText, type Tone } from '../../../scene/graphics/tones.ts'
import { BoxText, LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
import { DAEMON_LABEL_HEIGHT, type DatanodeShape } from '../layout/diskBlocks.ts'
import { NOTE_LINE_HEIGHT } from '../layout/hdfsLayout.ts'
import { describeDatanodeFailure } from '../model/datanodeNotes.ts'
import type { HdfsRacksScene } from '../scene.ts'
import styles from './figure.module.css'
import { HdfsBlockIcon, iconStyleOfDiskBlock } from './HdfsBlockIcon.tsx'
import { HdfsCardTooltip } from './HdfsCardFrame.tsx'
import { nodeCardAttributes } from './paint.ts'

/** A title needs this width to name the datanode's role and its disk usage. */
const WIDE_TITLE_WIDTH = 100

/** A datanode with the blocks on its disk, above a few words about its part in the current event. */
export function DatanodeCard({ mark, drawing }: { mark: DatanodeShape; drawing: HdfsRacksScene }) {
  const { viewModel, name, x, y, width, height, title, disk, daemons, blockShapes, free } = mark
  const { shadedBlocks, toggles, roles } = drawing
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
      <HdfsCardTooltip text={[name, cause, silence].filter(Boolean).join(', ')} />
      <rect className={styles.frame} x={x} y={y} width={width} height={height} rx={Math.min(10, width / 8)} />
      {title.height >= 14 && width >= 24 && (
        <BoxText
          box={title}
          width={titleWidth}
          className={styles.name}
          anchor={isWide ? 'start' : 'middle'}
          size={fontSize}
          {...paintText('strong')}
          text={firstTextThatFits(names, titleWidth, fontSize) ?? name}
        />
      )}
      {isWide && percent && (
        <BoxText
          box={title}
          anchor="end"
          size={fontSize}
          {...paintText('key')}
          text={title.width > 170 ? `${percent} full` : percent}
        />
      )}
      {daemons && <HadoopDaemonBoxes {...daemons} tasks={viewModel.tasks} />}
      {free.map((box, i) => (
        <rect key={i} className={styles.free} {...box} rx={3} />
      ))}
      {blockShapes?.map((block) => (
        <g
          key={block.id}
          data-node={drawing.canSelectReplicas ? block.id : undefined}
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
        <BoxText box={disk} size={13} text={[formatCountWithSeparators(blocks.length, 'block'), `${blocks.length}`]} />
      )}
      <DatanodeNote
        box={mark.note}
        tone={isOff && isCauseInTitle ? 'plain' : failure ? 'failed' : 'strong'}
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
  tone: Tone
  texts: readonly (string | false | undefined)[]
}

/** Draws the first of the texts that fits into the box without a broken word or an ellipsis. */
function DatanodeNote({ box, tone, texts }: DatanodeNoteProps) {
  const fontSize = box.width > 170 ? 15 : 13
  const lines = texts
    .filter((text) => typeof text === 'string')
    .filter((text) => text.split(' ').every((word) => estimateTextWidth(word, fontSize) <= box.width))
    .map((text) => wrapText(text, box.width, fontSize, Infinity))
    .find(({ length }) => length * NOTE_LINE_HEIGHT <= box.height)
  return lines?.map((line, i) => (
    <BoxText
      key={i}
      box={{ ...box, y: box.y + i * NOTE_LINE_HEIGHT, height: fontSize + 2 }}
      size={fontSize}
      {...paintText(tone)}
      text={line}
    />
  ))
}

type DaemonBoxesProps = NonNullable<DatanodeShape['daemons']> & { tasks: readonly string[] }

/** Draws the two daemons of a worker machine: the tasktracker with its tasks, and the datanode around the disk. */
function HadoopDaemonBoxes({ tasktracker, datanode, tasks }: DaemonBoxesProps) {
  const running = tasks.length > 0 ? [`tasktracker: ${tasks.join(', ')}`, tasks.join(', ')] : []
  return (
    <>
      <LabeledBox
        box={tasktracker}
        radius={5}
        size={13}
        text={[...running, 'tasktracker', 'TT']}
        {...(tasks.length > 0 ? paintText('changed') : { shape: paintLine('faint') })}
      />
      <rect {...datanode} {...paintLine('faint')} rx={5} />
      <BoxText
        box={{ ...datanode, height: DAEMON_LABEL_HEIGHT }}
        size={13}
        text={['datanode (Linux files)', 'datanode', 'DN']}
      />
    </>
  )
}
