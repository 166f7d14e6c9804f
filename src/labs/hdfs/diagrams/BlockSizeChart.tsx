import { sum } from 'd3-array'
import { formatCount } from '../../../engine/text/plural.ts'
import { formatFileSize } from '../../../protocols/hdfs/fileData.ts'
import { rowOfRect } from '../../../scene/graphics/evenDivision.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { STAGE_PHONE_BREAKPOINT_px } from '../../../ui/stage/fitFigureIntoStage.ts'
import { CenteredText } from '../../mapreduce/components/shapes.tsx'
import styles from '../components/figure.module.css'
import { HdfsBlockIcon } from '../components/HdfsBlockIcon.tsx'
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

/** Draws a file and the disks to one scale, with the namenode's memory and the time of a read. */
export function BlockSizeChart({ file, viewModel, net_mb_s, size, toggles }: BlockSizeChartProps) {
  const { name, bytes = 0, pieces } = file
  const disks = stackBlocks(file, viewModel.datanodes)
  const isNarrow = size.width < STAGE_PHONE_BREAKPOINT_px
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
    <CenteredText box={row} x={margin} className={styles.strong}>
      {isNarrow ? short : long}
    </CenteredText>
  )
  const drawCaption = (row: PixelRect, texts: string[], isBad = false) => (
    <text className={isBad ? styles.failure : styles.subtitle} x={isNarrow ? margin : left} y={row.y - 0.6 * fontSize}>
      {firstTextThatFits(texts, width, fontSize) ?? texts.at(-1)}
    </text>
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
    <g className={styles.figure} fontSize={fontSize} data-diagram="blockSize" data-key-object>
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
        return (
          <g key={name}>
            {drawName(lane, `Datanode ${name}`, name)}
            <rect className={disk < bytes ? styles.frame : styles.rack} {...track} width={track.width + 3} rx={4} />
            {blocks.map(({ id, offset, bytes }) => (
              <HdfsBlockIcon key={id} id={id} look="chosen" box={span(lane, offset, bytes)} />
            ))}
            {isTooLarge && i === 0 ? (
              <>
                <rect className={styles.overflow} {...span(lane, disk, firstBytes - disk)} rx={4} />
                <HdfsBlockIcon look="coming" box={track} detail={`${formatFileSize(disk)} fit`} />
                <CenteredText box={span(lane, disk, firstBytes - disk)} className={styles.failure} textAnchor="middle">
                  {firstTextThatFits(
                    ['no space', ''].map((text) => `${formatFileSize(firstBytes - disk)}${text && `: ${text}`}`),
                    span(lane, disk, firstBytes - disk).width,
                    fontSize,
                  )}
                </CenteredText>
              </>
            ) : (
              blocks.length === 0 && (
                <CenteredText box={lane} x={left + 10} className={styles.faint}>
                  {toggles.readPath ? 'idle' : disk < bytes && `disk of ${formatFileSize(disk)}`}
                </CenteredText>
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
          <rect className={styles.frame} {...memoryBar} width={width / 2} rx={4} />
          {pieces.slice(0, MAX_ROWS).map(({ block }, i) => {
            const row = { x: left + i * rowWidth + 3, y: memoryBar.y + 4, width: rowWidth - 3, height: barHeight - 8 }
            const isOver = estimateNamenodeMemory_gb(i + 1) > NAMENODE_MEMORY_gb
            return (
              <g key={i} data-block-color={colorOfBlock(block?.id)} textAnchor="middle">
                <rect className={isOver ? styles.overflow : styles.workingDisks} {...row} rx={4} />
                <CenteredText box={row} className={isOver ? styles.failure : styles.blockId} fontSize={13}>
                  {firstTextThatFits([`row ${i + 1}`, `${i + 1}`], row.width, 13)}
                </CenteredText>
              </g>
            )
          })}
          <path
            d={`M${left + width / 2} ${memoryBar.y + barHeight - 3}v${line - 2}`}
            stroke="var(--ink)"
            strokeWidth={2}
          />
          <text className={styles.strong} x={left + width / 2 - 8} y={size.height - 0.5 * fontSize} textAnchor="end">
            Limit: {NAMENODE_MEMORY_gb} GB
          </text>
        </>
      )}
    </g>
  )
}
