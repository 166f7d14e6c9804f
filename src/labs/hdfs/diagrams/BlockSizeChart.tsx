import { sum } from 'd3-array'
import { formatCount } from '../../../engine/text/plural.ts'
import { formatFileSize } from '../../../protocols/hdfs/fileData.ts'
import { rowOfRect } from '../../../scene/graphics/evenDivision.ts'
import { isNarrowBox } from '../../../scene/graphics/figureSpace.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { rectCenter } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape, paintText } from '../../../scene/graphics/tones.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
import { HdfsBlockIcon } from '../components/HdfsBlockIcon.tsx'
import { PALE_BLOCK_PAINT } from '../components/paint.ts'
import { colorOfBlock } from '../model/blockColor.ts'
import type { FileStrip } from '../model/fileStrips.ts'
import type { HdfsViewModel } from '../model/hdfsViewModel.ts'
import { estimateNamenodeMemory_gb, estimateReadTime_s, NAMENODE_MEMORY_gb, stackBlocks } from '../model/tradeOffs.ts'

interface BlockSizeChartProps {
  /** A file of known size. */
  file: FileStrip
  viewModel: HdfsViewModel
  net_mb_s: number
  size: ElementSize
  toggles: Readonly<Record<'namenode' | 'readPath', boolean>>
}

/** The namenode's bar has space for twice its limit. Further rows are only counted. */
const MAX_ROWS = Math.floor((2 * NAMENODE_MEMORY_gb) / estimateNamenodeMemory_gb(1))

const ROW_LOOK = { radius: 4, shape: PALE_BLOCK_PAINT, ...paintText('key') }
const OVERFLOW_LOOK = { radius: 4, shape: { strokeDasharray: '5 3' }, ...paintText('failed') }

/** Draws a file and the disks to one scale, with the namenode's memory and the time of a read. */
export function BlockSizeChart({ file, viewModel, net_mb_s, size, toggles }: BlockSizeChartProps) {
  const { name, bytes = 0, pieces } = file
  const disks = stackBlocks(file, viewModel.datanodes)
  const isNarrow = isNarrowBox(size)
  const [margin, fontSize] = isNarrow ? [10, 13] : [32, Math.max(15, size.height / 36)]
  const left = margin + (isNarrow ? 2.2 : 7.4) * fontSize
  const width = size.width - margin - left
  const line = 1.7 * fontSize
  const barHeight = Math.min(64, size.height / (toggles.namenode ? 12 : 9))
  const fileBar = { x: left, y: 1.4 * line, width, height: barHeight }
  const memoryBar = { ...fileBar, y: size.height - line - barHeight }
  const top = fileBar.y + barHeight + 1.5 * line
  const lanes = { ...fileBar, y: top, height: (toggles.namenode ? memoryBar.y - 1.5 * line : size.height - 14) - top }
  const span = (row: PixelRect, from: number, length: number) => ({
    ...row,
    x: left + (width * from) / bytes,
    width: Math.max(1, (width * Math.min(length, bytes - from)) / bytes - 3),
  })
  const drawName = (row: PixelRect, long: string, short = '') => (
    <FigureText
      x={margin}
      y={rectCenter(row).y}
      size={fontSize}
      {...paintText('strong')}
      text={isNarrow ? short : long}
    />
  )
  const drawCaption = (row: PixelRect, texts: string[], isBad = false) => (
    <FigureText
      x={isNarrow ? margin : left}
      y={row.y - 0.95 * fontSize}
      size={fontSize}
      {...paintText(isBad ? 'failed' : 'plain')}
      text={firstTextThatFits(texts, width, fontSize) ?? texts.slice(-1)}
    />
  )

  const fileSize = formatFileSize(bytes)
  const blockCount = formatCount(pieces.length, 'block')
  const [firstBytes = 0] = pieces.map((piece) => piece.bytes)
  const isTooLarge = disks.every(({ disk = Infinity }) => disk < firstBytes)
  const used = disks.filter(({ blocks }) => blocks.length > 0).length
  const [read_s, best_s] = [Math.max(...disks.map((disk) => disk.bytes)), bytes / disks.length].map((amount) =>
    estimateReadTime_s(amount, net_mb_s).toFixed(1),
  )
  const memory_gb = estimateNamenodeMemory_gb(pieces.length)
  const rowWidth = (width * estimateNamenodeMemory_gb(1)) / (2 * NAMENODE_MEMORY_gb)
  const placedCount = sum(disks, ({ blocks }) => blocks.length)
  function describeDisks(): [texts: string[], isBad: boolean] {
    if (isTooLarge) return [[`The ${pieces.length > 1 ? 'block' : 'file'} is larger than every disk`], true]
    if (placedCount < pieces.length) {
      const hasFailed = viewModel.lastRequest?.failure !== undefined
      const count = `${placedCount} of ${blockCount} placed`
      return [[hasFailed ? `The write has failed: ${count}` : count], hasFailed]
    }
    if (!toggles.readPath) return [[`Stored on ${used} of ${formatCount(disks.length, 'disk')}`], false]
    const texts = [', until the fullest disk is done', ''].map(
      (why) => `Parallel read: ${read_s} s${why} (at best ${best_s} s)`,
    )
    return [texts, read_s !== best_s]
  }
  return (
    <g data-diagram="blockSize" data-key-object>
      {drawName(fileBar, 'File')}
      {drawCaption(fileBar, [pieces.length > 1 ? `${name}: ${fileSize} in ${blockCount}` : `${name}: ${fileSize}`])}
      {pieces.map(({ block, bytes: length }, i) => (
        <HdfsBlockIcon
          key={i}
          box={span(fileBar, i * firstBytes, length)}
          look={isTooLarge || block?.locations.length ? 'chosen' : 'plain'}
          id={isTooLarge ? formatFileSize(length) : block?.id}
          color={colorOfBlock(block?.id ?? `${i + 1}`)}
          detail={isTooLarge ? '' : formatFileSize(length)}
        />
      ))}
      {drawCaption(lanes, ...describeDisks())}
      {disks.map(({ name, disk = bytes, blocks }, i) => {
        const lane = rowOfRect(lanes, disks.length, lanes.height / 50, i)
        const track = span(lane, 0, disk)
        const excess = isTooLarge ? formatFileSize(firstBytes - disk) : ''
        return (
          <g key={name}>
            {drawName(lane, `Datanode ${name}`, name)}
            <rect
              {...(disk < bytes ? paintShape('faint', 1.5) : paintShape('background', 0))}
              {...track}
              width={track.width + 3}
              rx={4}
            />
            {blocks.map(({ id, offset, bytes }) => (
              <HdfsBlockIcon key={id} id={id} look="chosen" box={span(lane, offset, bytes)} />
            ))}
            {isTooLarge && i === 0 ? (
              <>
                <LabeledBox
                  box={span(lane, disk, firstBytes - disk)}
                  {...OVERFLOW_LOOK}
                  size={fontSize}
                  text={[`${excess}: no space`, excess]}
                />
                <HdfsBlockIcon look="coming" box={track} detail={`${formatFileSize(disk)} fit`} />
              </>
            ) : (
              blocks.length === 0 && (
                <FigureText
                  x={left + 10}
                  y={rectCenter(lane).y}
                  size={fontSize}
                  tone="muted"
                  text={toggles.readPath ? 'idle' : disk < bytes ? `disk of ${formatFileSize(disk)}` : ''}
                />
              )
            )}
          </g>
        )
      })}
      {toggles.namenode && (
        <>
          {drawName(memoryBar, 'Namenode')}
          {drawCaption(
            memoryBar,
            [
              `Memory for a million such files: ${memory_gb} GB, at ${formatCount(pieces.length, 'row')} for each file`,
              `Namenode: ${memory_gb} GB for a million such files`,
            ],
            memory_gb > NAMENODE_MEMORY_gb,
          )}
          <rect {...paintShape('faint', 1.5)} {...memoryBar} width={width / 2} rx={4} />
          {pieces.slice(0, MAX_ROWS).map(({ block }, i) => {
            const row = { x: left + i * rowWidth + 3, y: memoryBar.y + 4, width: rowWidth - 3, height: barHeight - 8 }
            const isOver = estimateNamenodeMemory_gb(i + 1) > NAMENODE_MEMORY_gb
            return (
              <g key={i} data-block-color={colorOfBlock(block?.id)}>
                <LabeledBox
                  box={row}
                  {...(isOver ? OVERFLOW_LOOK : ROW_LOOK)}
                  size={13}
                  text={[`row ${i + 1}`, `${i + 1}`]}
                />
              </g>
            )
          })}
          <path d={`M${left + width / 2} ${memoryBar.y + barHeight - 3}v${line - 2}`} {...paintLine('strong', 2)} />
          <FigureText
            x={left + width / 2 - 8}
            y={size.height - 0.85 * fontSize}
            anchor="end"
            size={fontSize}
            {...paintText('strong')}
            text={`Limit: ${NAMENODE_MEMORY_gb} GB`}
          />
        </>
      )}
    </g>
  )
}
