import { range } from 'd3-array'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { CenteredText } from '../../mapreduce/components/shapes.tsx'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import type { MetadataColumn } from '../layout/metadataTable.ts'
import { colorOfBlock } from '../model/blockColor.ts'
import { countLiveReplicas, type HdfsBlockViewModel } from '../model/hdfsViewModel.ts'
import styles from './figure.module.css'
import { HdfsCardFrame } from './HdfsCardFrame.tsx'
import { nodeCardAttributes } from './nodeCardAttributes.ts'

const HEADINGS: Readonly<Record<MetadataColumn, readonly string[]>> = {
  file: ['File'],
  block: ['Block'],
  locations: ['Datanodes'],
  count: ['Replicas', 'Listed'],
  queue: ['Re-replication', 'Queue'],
}

/** Draws the namenode's metadata as a table. It has no block icons, because the namenode stores no file data. */
export function NamenodeBox({ drawing }: { drawing: HdfsFigureAtStep }) {
  const { layout, viewModel, toggles } = drawing
  const isOff =
    !viewModel.up.has(NAMENODE) && (toggles.outage || (toggles.diskFailure && !drawing.failedDisks.has(NAMENODE)))
  const subtitles = isOff ? ['no power, disk intact', 'no power'] : listSubtitles(drawing)
  return (
    <g {...nodeCardAttributes(viewModel, NAMENODE)} data-off={isOff || undefined}>
      <HdfsCardFrame box={layout.namenode} layout={layout} title="Namenode" subtitles={subtitles} />
      {toggles.metadata && <MetadataTable drawing={drawing} />}
    </g>
  )
}

function MetadataTable({ drawing }: { drawing: HdfsFigureAtStep }) {
  const { table, viewModel } = drawing
  return (
    <>
      {table.headings.map((box) =>
        [...table.columns].map(([name, { offset, width }]) => (
          <CenteredText key={`${box.x} ${name}`} box={box} x={box.x + offset} className={styles.faint} fontSize={13}>
            {(name !== 'queue' || viewModel.lacking.length > 0) && firstTextThatFits(HEADINGS[name], width, 13)}
          </CenteredText>
        )),
      )}
      {table.rows.map(({ block, unfinishedFile, ...box }, i) => (
        <g key={i}>
          <path className={styles.hairline} d={`M${box.x} ${box.y}h${box.width}`} />
          {block && <MetadataRow block={block} box={box} drawing={drawing} />}
          {!block && unfinishedFile && <UnallocatedRow file={unfinishedFile} box={box} drawing={drawing} />}
        </g>
      ))}
      {table.footers.map((box) => (
        <StorageLabels key={box.x} box={box} table={table} />
      ))}
    </>
  )
}

/** Divides the columns that survive a crash of the namenode from the columns that it must rebuild. */
function StorageLabels({ box, table }: { box: PixelRect; table: HdfsFigureAtStep['table'] }) {
  const offset = table.columns.get('locations')?.offset
  if (offset === undefined) return null
  const parts = [
    { texts: ['On disk', 'Disk'], look: styles.workingDisks, x: box.x - 5, width: offset - 3 },
    {
      texts: ['Only in memory', 'Memory'],
      look: styles.volatile,
      x: box.x + offset - 3,
      width: box.width - offset + 8,
    },
  ]
  return (
    <g textAnchor="middle">
      <path
        className={styles.volatile}
        d={`M${box.x + offset - 5.5} ${(table.headings[0] ?? table.rows[0] ?? box).y}V${box.y}`}
      />
      {parts.map(({ texts, look, ...span }) => (
        <g key={span.x}>
          <rect className={look} {...box} {...span} rx={4} />
          <CenteredText box={{ ...box, ...span }} className={styles.strong} fontSize={13}>
            {firstTextThatFits(texts, span.width - 4, 13)}
          </CenteredText>
        </g>
      ))}
    </g>
  )
}

function listSubtitles({
  toggles,
  viewModel: { up, files, blocks, areLocationsIncomplete },
  table,
  isWriteRefused,
}: HdfsFigureAtStep): string[] {
  if (!up.has(NAMENODE)) return [...(areLocationsIncomplete ? ['has crashed and lost its memory'] : []), 'has crashed']
  if (areLocationsIncomplete) return ['has restarted, and is missing locations', 'has restarted']
  if (table.hiddenCount > 0) {
    const total = formatCountWithSeparators(blocks.length, 'block')
    const shown = blocks.length - table.hiddenCount
    return [
      `${total}: ${shown} shown, ${table.hiddenCount} more`,
      `${shown} of ${total} shown`,
      `${shown} of ${blocks.length} shown`,
      total,
    ]
  }
  if (toggles.daemons) return ['and jobtracker (master), on one machine', 'and jobtracker']
  const general = ['stores only metadata', 'only metadata']
  // A lease matters only when it keeps another writer out, or when it must expire because its holder has crashed.
  const leased = files.find(({ leaseHolder }) => leaseHolder !== undefined && (isWriteRefused || !up.has(leaseHolder)))
  if (leased) return [`stores only metadata; ${leased.name} is leased to ${leased.leaseHolder}`, ...general]
  return files.length === 0 ? ['stores only metadata, and has no files yet', ...general] : general
}

interface MetadataRowProps {
  block: HdfsBlockViewModel
  box: PixelRect
  drawing: HdfsFigureAtStep
}

/** Returns the box of the datanode at position `index` in a row's list of locations. */
function locationChipBox(row: PixelRect, index: number, table: HdfsFigureAtStep['table']): PixelRect {
  const { columns, locationWidth: width, locationGap } = table
  const height = Math.min(24, row.height - 3)
  const x = row.x + (columns.get('locations')?.offset ?? 0) + index * (width + locationGap)
  return { x, y: row.y + (row.height - height) / 2, width, height }
}

type LocationChipProps = HdfsBlockViewModel['locations'][number] & { box: PixelRect; fontSize: number }

export function LocationChip({ datanode, status, box, fontSize }: LocationChipProps) {
  return (
    <g className={`${styles.location} ${styles[status]}`}>
      <rect {...box} rx={box.height / 2} />
      <CenteredText box={box} fontSize={fontSize}>
        {datanode}
      </CenteredText>
    </g>
  )
}

/** Draws a placeholder for a block that the writer has not requested from the namenode yet. */
function UnallocatedRow({ file, box, drawing }: Omit<MetadataRowProps, 'block'> & { file: string }) {
  const { table, viewModel } = drawing
  const { columns, fontSize } = table
  const texts: Partial<Record<MetadataColumn, string[]>> = {
    // The namenode learns the file's name from the request for the first block.
    file: [viewModel.files.some(({ name }) => name === file) ? file : '–'],
    block: ['not allocated', '–'],
    count: [`0 of ${viewModel.targetReplicas}`],
  }
  return (
    <>
      {[...columns].map(([name, { offset, width }]) => (
        <CenteredText key={name} box={box} x={box.x + offset} className={styles.faint} fontSize={fontSize}>
          {firstTextThatFits(texts[name] ?? [], width - 4, fontSize)}
        </CenteredText>
      ))}
      {columns.has('locations') &&
        range(viewModel.targetReplicas).map((i) => {
          const chip = locationChipBox(box, i, table)
          return <rect key={i} className={styles.unallocated} {...chip} rx={chip.height / 2} />
        })}
    </>
  )
}

function MetadataRow({ block, box, drawing: { table, viewModel, shadedBlocks } }: MetadataRowProps) {
  const { columns, fontSize } = table
  const { lacking, targetReplicas } = viewModel
  const live = countLiveReplicas(block)
  const isClosed = block.bytes !== undefined
  // The locations of an open file come from the datanodes' disks, and must not change inside a crashed namenode.
  const isUnknown =
    (viewModel.areLocationsIncomplete && block.locations.length === 0) || (!isClosed && !viewModel.up.has(NAMENODE))
  const countLook = !isClosed || live === targetReplicas ? 'subtitle' : live < targetReplicas ? 'failure' : 'surplus'
  const position = lacking.findIndex((lack) => lack.block === block.id)
  const copy = lacking[position]?.copy
  const hasTarget = viewModel.datanodes.filter(({ isMarkedDead }) => !isMarkedDead).length > live
  const order = `${position + 1}. ${copy ? `${copy.from} → ${copy.to}` : 'queued'}`
  const repair =
    live === 0
      ? 'no replica'
      : hasTarget
        ? order
        : (firstTextThatFits(['no spare disk'], columns.get('queue')?.width ?? 0, fontSize) ?? 'no disk')
  const isShaded = shadedBlocks.has(block.id)
  const cell = (name: MetadataColumn, look: string, text: string) => {
    const column = columns.get(name)
    return (
      column && (
        <CenteredText box={box} x={box.x + column.offset} className={styles[look]} fontSize={fontSize}>
          {truncateTextToWidth(text, column.width, fontSize)}
        </CenteredText>
      )
    )
  }

  return (
    <g
      data-node={block.id}
      data-block-color={colorOfBlock(block.id)}
      data-file={block.file}
      data-lacking={position < 0 ? undefined : block.id}
    >
      <rect className={isShaded ? styles.row : styles.target} {...box} x={box.x - 5} width={box.width + 10} rx={6} />
      {cell('file', 'subtitle', block.file)}
      {cell('block', 'blockId', block.id)}
      {columns.has('locations') &&
        !isUnknown &&
        block.locations.map((location, i) => (
          <LocationChip
            key={location.datanode}
            {...location}
            box={locationChipBox(box, i, table)}
            fontSize={fontSize}
          />
        ))}
      {isUnknown && cell('locations', 'failure', 'unknown')}
      {cell('count', countLook, `${isUnknown ? '?' : live} of ${targetReplicas}`)}
      {position >= 0 && cell('queue', 'order', repair)}
    </g>
  )
}
