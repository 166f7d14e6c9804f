import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { formatFileSize } from '../../../protocols/hdfs/fileData.ts'
import { MAPREDUCE_CLIENT } from '../../../protocols/mapreduce/state.ts'
import { layOutCard } from '../../../scene/graphics/cardLayout.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { paintLine, paintText } from '../../../scene/graphics/tones.ts'
import { FigureCard } from '../../../ui/marks/FigureCard.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { BoxText } from '../../../ui/marks/LabeledBox.tsx'
import { leftOfAddButton } from '../layout/addButtons.ts'
import type { FileStripShape } from '../layout/clientFiles.ts'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import { NOTE_LINE_HEIGHT } from '../layout/hdfsLayout.ts'
import { colorOfBlock } from '../model/blockColor.ts'
import { hasUsableReplica } from '../model/hdfsViewModel.ts'
import { describeDataRead } from '../model/readResult.ts'
import type { HdfsRacksScene } from '../scene.ts'
import { HdfsBlockIcon, MIN_BLOCK_HEIGHT_FOR_DETAIL } from './HdfsBlockIcon.tsx'
import { describeNodeCard, SUBTITLE_STYLE } from './paint.ts'

/** If a scenario uses smaller blocks than this, the card explains that they stand for 64 MB blocks. */
const MIN_REALISTIC_BLOCK_BYTES = 2 ** 20
/** A file with narrower blocks than this is drawn as one bar. */
const MIN_BLOCK_WIDTH = 4
/** A short block is drawn to scale, but stays wide enough for its ID and its size. */
const LABELED_BLOCK_WIDTH = 72

/** Draws the client with its latest request, the files cut into blocks, and the data that a read returned. */
export function HdfsClientCard({ drawing }: { drawing: HdfsRacksScene }) {
  const { layout, viewModel, client, clientHost, toggles } = drawing
  const { lastRequest, blockBytes } = viewModel
  const words = lastRequest?.words ?? 'has no request yet'
  const { requestLines, footer } = client
  const data = lastRequest?.hasSampleText ? undefined : lastRequest?.text?.replaceAll('\n', ' ')
  const summary = firstTextThatFits(describeDataRead(viewModel), footer.width, 13)
  const blockSize =
    blockBytes < MIN_REALISTIC_BLOCK_BYTES
      ? [`A block has ${blockBytes} bytes here, 64 or 128 MB in real HDFS`, `Blocks of ${blockBytes} bytes`]
      : []
  const hasPadding =
    client.files.some(({ strip }) => strip.height >= MIN_BLOCK_HEIGHT_FOR_DETAIL) &&
    viewModel.blocks.some(({ parts }) => parts?.some(({ record }) => record === null))
  const hints = hasPadding ? ['The gray part of a block is padding', 'Gray: padding'] : blockSize
  // The card already names the file, so a failure that is too long omits the name.
  const failure = lastRequest?.failure
  const reason =
    failure &&
    firstTextThatFits([failure, failure.replace(` of ${lastRequest?.file}`, ''), 'request failed'], footer.width, 13)
  const footnote = data || summary || reason || firstTextThatFits(hints, footer.width, 13) || ''
  const title = clientHost === undefined ? 'Client' : `Client on ${clientHost}`
  const noteBox = leftOfAddButton(
    layOutCard(layout.client, { title, density: layout.density }).note,
    drawing.addFileButton,
  )
  const notes = requestLines ? [] : [words, words.replace(` ${lastRequest?.file}`, '')]
  return (
    <FigureCard
      {...describeNodeCard(drawing, MAPREDUCE_CLIENT, { host: clientHost })}
      box={layout.client}
      density={layout.density}
      title={title}
      note={firstTextThatFits(notes, noteBox.width, layout.density.textSize)}
      noteStyle={SUBTITLE_STYLE}
      tooltip={[lastRequest?.words, lastRequest?.detail].filter(Boolean).join(': ')}
    >
      {requestLines?.map((line, i) => (
        <FigureText key={i} x={footer.x} y={client.body.y + 7.5 + i * NOTE_LINE_HEIGHT} size={13} text={line} />
      ))}
      {toggles.files && client.files.map((shape) => <FileBlocks key={shape.file.name} {...shape} drawing={drawing} />)}
      {footer.height > 0 && (
        <BoxText
          box={footer}
          anchor="start"
          size={13}
          text={footnote}
          {...(data
            ? { tone: 'message', font: 'code' }
            : paintText(summary ? 'message' : failure ? 'failed' : 'muted'))}
        />
      )}
    </FigureCard>
  )
}

function FileBlocks({ file, caption, strip, blockWidth, drawing }: FileStripShape & { drawing: HdfsFigureAtStep }) {
  const { blockBytes, lastRequest } = drawing.viewModel
  const name = truncateTextToWidth(file.name, caption.width, 14)
  const offset = estimateTextWidth(name, 14) + 8
  const range = lastRequest?.file === file.name && !lastRequest.failure ? lastRequest.range : undefined
  const size = file.bytes === undefined ? 'being written' : formatFileSize(file.bytes)
  const blockCount = formatCountWithSeparators(file.pieces.length, 'block')
  const { detail = '', isOver } = lastRequest ?? {}
  const sizes = range
    ? [`${detail} ${isOver ? 'received' : 'requested'}`, detail]
    : [file.bytes === undefined ? `${size}, ${blockCount} so far` : `${size} in ${blockCount}`, size]
  const lostLook = drawing.toggles.outage ? 'unavailable' : 'lost'
  // A piece without an ID already has the color of the next free ID.
  const allocatedCount = file.pieces.filter(({ block }) => block).length
  const gap = Math.min(5, blockWidth / 8)
  const xAt = (byte: number) => strip.x + Math.min(strip.width, (byte / blockBytes) * blockWidth)
  return (
    <g>
      <BoxText box={caption} anchor="start" {...paintText('strong')} text={name} />
      <BoxText
        box={{ ...caption, x: caption.x + offset, width: caption.width - offset }}
        anchor="start"
        size={13}
        {...paintText(range ? 'message' : 'muted')}
        text={sizes}
      />
      {blockWidth < MIN_BLOCK_WIDTH ? (
        <HdfsBlockIcon box={strip} look="plain" id={blockCount} color={0} />
      ) : (
        file.pieces.map(({ block, bytes }, i) => {
          const toScale = block && drawing.appendedBlocks.has(block.id) ? blockWidth : (blockWidth * bytes) / blockBytes
          const width = Math.max(toScale, Math.min(blockWidth, LABELED_BLOCK_WIDTH)) - gap
          // A block that was just allocated for an append has no bytes to lose.
          const isLost = block?.bytes !== undefined && block.bytes > 0 && !hasUsableReplica(drawing.viewModel, block.id)
          return (
            <g key={i} data-node={block?.id}>
              <HdfsBlockIcon
                box={{ ...strip, x: strip.x + i * blockWidth, width }}
                look={isLost ? lostLook : block && drawing.shadedBlocks.has(block.id) ? 'chosen' : 'plain'}
                id={block?.id}
                color={colorOfBlock(block?.id ?? `${drawing.viewModel.blocks.length + i + 1 - allocatedCount}`)}
                detail={file.bytes === undefined ? '' : formatFileSize(bytes)}
                parts={block?.parts}
                blockBytes={blockBytes}
              />
            </g>
          )
        })
      )}
      {/* A solid bar would look like finished progress while the read is pending. */}
      {range && (
        <path
          {...paintLine('message', isOver ? 4 : 2)}
          strokeDasharray={isOver ? undefined : '4 4'}
          d={`M${xAt(range[0])} ${strip.y + strip.height + 4}H${xAt(range[1])}`}
        />
      )}
    </g>
  )
}
