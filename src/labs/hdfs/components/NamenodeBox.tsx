import { formatBinarySize } from '../../../engine/text/binarySize.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { NAMENODE } from '../../../protocols/mapreduce/state.ts'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import { type NamenodeBlockShape, type NamenodeFileShape, namenodePadding } from '../layout/namenodeFiles.ts'
import styles from './figure.module.css'
import { HdfsBlockIcon } from './HdfsBlockIcon.tsx'
import { ReReplicationQueue } from './ReReplicationQueue.tsx'

/** Draws the namenode's metadata: the location of every replica, and the re-replication queue. */
export function NamenodeBox({ drawing, isUp }: { drawing: HdfsFigureAtStep; isUp: boolean }) {
  const { layout, map, viewModel } = drawing
  const { namenode, queue, fontSizes, zoom } = layout
  const inset = namenodePadding(layout)
  const looks = [styles.card, styles.namenode, !isUp && styles.down]
  const isActive = viewModel.active.has(NAMENODE)
  return (
    <g
      className={`${looks.filter(Boolean).join(' ')} ${isActive ? styles.active : ''}`}
      data-node={NAMENODE}
      data-standing={isUp ? 'up' : 'down'}
    >
      <rect className={styles.frame} {...namenode} rx={12 * zoom} />
      <path className={styles.hairline} d={`M${queue.x} ${queue.y + 1}v${queue.height - 2}`} />
      <text x={namenode.x + inset} y={namenode.y + fontSizes.title + (layout.isShort ? 4 : 8) * zoom}>
        <tspan className={styles.title} fontSize={fontSizes.title}>
          namenode
        </tspan>
        {layout.map.width > 300 * zoom && (
          <tspan className={styles.plain} dx={10 * zoom} fontSize={fontSizes.text}>
            {subtitleOf(drawing)}
          </tspan>
        )}
      </text>
      {map.files.map((file) => (
        <FileRow key={file.file.name} mark={file} drawing={drawing} />
      ))}
      {map.files.length + map.more === 0 && (
        <text className={styles.faint} x={map.moreAt.x} y={map.moreAt.y + fontSizes.text} fontSize={fontSizes.text}>
          No files yet
        </text>
      )}
      {map.more > 0 && (
        <text className={styles.plain} {...map.moreAt} fontSize={fontSizes.text}>
          {map.files.length === 0 ? `${map.more} files` : `and ${formatCount(map.more, 'more file')}`}
        </text>
      )}
      <ReReplicationQueue drawing={drawing} />
    </g>
  )
}

/**
 * The smallest block size that counts as realistic. If a scenario uses smaller blocks, the subtitle explains that they
 * stand for 64 MB blocks.
 */
const MIN_REALISTIC_BLOCK_BYTES = 2 ** 20

function subtitleOf({ toggles, viewModel }: HdfsFigureAtStep): string {
  if (toggles.daemons) return 'and jobtracker (master), on one machine'
  if (viewModel.blockBytes >= MIN_REALISTIC_BLOCK_BYTES) return `Blocks of ${formatBinarySize(viewModel.blockBytes)}`
  return `Here ${viewModel.blockBytes} bytes stand in for 64 MB`
}

function FileRow({ mark, drawing }: { mark: NamenodeFileShape; drawing: HdfsFigureAtStep }) {
  const { fontSizes } = drawing.layout
  return (
    <g data-file={mark.file.name}>
      <text y={mark.y} fontSize={fontSizes.text}>
        <tspan className={styles.strong} x={mark.x}>
          {mark.name}
        </tspan>
        <tspan className={styles.plain} x={mark.captionX}>
          {mark.caption}
        </tspan>
      </text>
      {mark.blocks.map((block) => (
        <Block key={block.block.id} mark={block} drawing={drawing} isOpen={mark.file.isOpen} />
      ))}
    </g>
  )
}

function Block({ mark, drawing, isOpen }: { mark: NamenodeBlockShape; drawing: HdfsFigureAtStep; isOpen: boolean }) {
  const { layout, block: chosen } = drawing
  const { block, label, replicas } = mark
  const { zoom, fontSizes } = layout
  const live = block.locations.filter(({ status }) => status === 'live').length
  // If the replica locations are not drawn, the block's own style shows that it is under-replicated.
  const isMissing = replicas.length === 0 && !isOpen && live < drawing.viewModel.targetReplicas
  const look = block.id === chosen ? 'chosen' : isOpen && live === 0 ? 'coming' : isMissing ? 'missing' : 'plain'
  return (
    <g data-node={block.id} data-live={live}>
      <title>{`${block.id}, ${formatCount(live, 'live replica')}`}</title>
      <HdfsBlockIcon box={mark} look={look} label={label} size={fontSizes.text} />
      {replicas.map(({ datanode, status, label: name, x, y, width, height }) => (
        <g key={datanode} className={`${styles.copy} ${styles[status]}`}>
          <rect x={x} y={y} width={width} height={height} rx={height / 2} />
          <text x={x + width / 2} y={y + height / 2} dy="0.35em" fontSize={Math.max(13, 13 * zoom)}>
            {name}
          </text>
        </g>
      ))}
    </g>
  )
}
