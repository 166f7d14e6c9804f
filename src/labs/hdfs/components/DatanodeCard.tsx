import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { layOutCard } from '../../../scene/graphics/cardLayout.ts'
import { estimateTextWidth, wrapText } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape, paintText, type Tone } from '../../../scene/graphics/tones.ts'
import { FigureCard } from '../../../ui/marks/FigureCard.tsx'
import { BoxText, LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
import { DAEMON_LABEL_HEIGHT, type DatanodeShape } from '../layout/diskBlocks.ts'
import { NOTE_LINE_HEIGHT } from '../layout/hdfsLayout.ts'
import { describeDatanodeFailure } from '../model/datanodeNotes.ts'
import type { HdfsRacksScene } from '../scene.ts'
import styles from './figure.module.css'
import { HdfsBlockIcon, iconStyleOfDiskBlock } from './HdfsBlockIcon.tsx'
import { describeNodeCard } from './paint.ts'

/** In a narrower card, the disk usage is below the card. */
const MIN_WIDTH_FOR_USAGE = 112
const MIN_SIZE_FOR_TITLE = { width: 24, height: 14 } as const

/** A datanode without the current block recedes into its rack. */
const RECEDED_FRAME = { fillOpacity: 0.45, stroke: 'var(--line)' }

/** A datanode with the blocks on its disk, above a few words about its part in the current event. */
export function DatanodeCard({ mark, drawing }: { mark: DatanodeShape; drawing: HdfsRacksScene }) {
  const { viewModel, name, x, y, width, height, density, disk, daemons, blockShapes, hidden, free } = mark
  const { shadedBlocks, toggles, roles } = drawing
  const { blocks, used } = viewModel
  const box = { x, y, width, height }
  const percent = toggles.disks && viewModel.disk !== undefined && `${Math.round((100 * used) / viewModel.disk)}%`
  const isOff = toggles.outage && !viewModel.isUp
  const cause = isOff ? 'no power' : drawing.failedDisks.has(name) && 'disk failed'
  const names = [cause ? `${name}: ${cause}` : `${toggles.daemons ? 'Worker' : 'Datanode'} ${name}`, name]
  const hasTitle = width >= MIN_SIZE_FOR_TITLE.width && height >= MIN_SIZE_FOR_TITLE.height
  const usage = percent && width >= MIN_WIDTH_FOR_USAGE ? [`${percent} full`, percent] : undefined
  const content = { title: hasTitle ? names : '', note: usage, density }
  const isCauseInTitle = layOutCard(box, content).title.text === names[0]
  const silence = cause && viewModel.silent_s === 0 ? undefined : describeDatanodeFailure(viewModel)
  // If the cause does not fit into the title, the note below the card names it.
  const failure = cause && (!isCauseInTitle || isOff) ? (isCauseInTitle ? 'disk intact' : cause) : silence
  const hasShadedBlock = blocks.some(({ id }) => shadedBlocks.has(id))
  const isInvolved = hasShadedBlock || shadedBlocks.size === 0
  const card = describeNodeCard(drawing, name, { isOff })
  // A card that is too small for its blocks is shaded in their place.
  const frameWhileUp = hasShadedBlock && !blockShapes ? paintShape('key', 1.5) : undefined
  const isReceded = !isInvolved && card.status === 'plain'
  return (
    <FigureCard
      {...card}
      {...content}
      box={box}
      frame={isReceded ? RECEDED_FRAME : viewModel.isUp ? frameWhileUp : card.frame}
      className={isReceded ? styles.receded : hasTitle && !cause ? card.className : ''}
      noteStyle={paintText('key')}
      tooltip={[name, cause, silence].filter(Boolean).join(', ')}
      data-involved={isInvolved}
    >
      {daemons && <HadoopDaemonBoxes {...daemons} tasks={viewModel.tasks} />}
      {free.map((box, i) => (
        <rect key={i} className={styles.free} {...box} rx={3} />
      ))}
      {blockShapes?.map((block) => (
        <g
          key={block.id}
          data-node={drawing.canSelectParts ? block.id : undefined}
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
      {hidden && <BoxText box={hidden.box} size={13} text={`+${hidden.count}`} />}
      {blockShapes === undefined && disk.height >= 14 && (
        <BoxText box={disk} size={13} text={[formatCountWithSeparators(blocks.length, 'block'), `${blocks.length}`]} />
      )}
      <DatanodeNote
        box={mark.note}
        tone={isOff && isCauseInTitle ? 'plain' : failure ? 'failed' : 'strong'}
        texts={
          failure
            ? [!isCauseInTitle && !isOff && cause && silence && `${cause}, ${silence}`, failure]
            : [roles.get(name), !usage && percent && `${percent} full`]
        }
      />
    </FigureCard>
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
