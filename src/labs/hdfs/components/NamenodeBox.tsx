import { formatBinarySize } from '../../../engine/text/binarySize.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { CenteredText } from '../../mapreduce/components/shapes.tsx'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import { type NamenodeBlockShape, type NamenodeFileShape, namenodePadding } from '../layout/namenodeFiles.ts'
import { countLiveReplicas } from '../model/hdfsViewModel.ts'
import styles from './figure.module.css'
import { HdfsBlockIcon } from './HdfsBlockIcon.tsx'
import { nodeCardAttributes } from './nodeCardAttributes.ts'
import { ReReplicationQueue } from './ReReplicationQueue.tsx'

/** Draws the namenode's metadata: the location of every replica, and the re-replication queue. */
export function NamenodeBox({ drawing }: { drawing: HdfsFigureAtStep }) {
  const { layout, map, viewModel } = drawing
  const { namenode, fontSizes, zoom } = layout
  const attributes = nodeCardAttributes(viewModel, NAMENODE)
  return (
    <g {...attributes} className={`${attributes.className} ${styles.namenode}`}>
      <rect className={styles.frame} {...namenode} rx={12 * zoom} />

      <text x={namenode.x + namenodePadding(layout)} y={namenode.y + fontSizes.title + (layout.isShort ? 4 : 8) * zoom}>
        <tspan className={styles.strong} fontSize={fontSizes.title}>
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
  const { file, name, caption, captionX, x, y, blocks } = mark
  return (
    <g data-file={file.name}>
      <text y={y} fontSize={drawing.layout.fontSizes.text}>
        <tspan className={styles.strong} x={x}>
          {name}
        </tspan>
        <tspan className={styles.plain} x={captionX}>
          {caption}
        </tspan>
      </text>
      {blocks.map((block) => (
        <Block key={block.block.id} mark={block} drawing={drawing} isOpen={file.isOpen} />
      ))}
    </g>
  )
}

function Block({ mark, drawing, isOpen }: { mark: NamenodeBlockShape; drawing: HdfsFigureAtStep; isOpen: boolean }) {
  const {
    layout: { fontSizes },
    block: chosen,
  } = drawing
  const { block, label, replicas } = mark
  const live = countLiveReplicas(block)
  // If the replica locations are not drawn, the block's own style shows that it is under-replicated.
  const isMissing = replicas.length === 0 && !isOpen && live < drawing.viewModel.targetReplicas
  const look = block.id === chosen ? 'chosen' : isOpen && live === 0 ? 'coming' : isMissing ? 'missing' : 'plain'
  return (
    <g data-node={block.id} data-live={live}>
      <title>{`${block.id}, ${formatCount(live, 'live replica')}`}</title>
      <HdfsBlockIcon box={mark} look={look} label={label} size={fontSizes.text} />
      {replicas.map(({ datanode, status, ...box }) => (
        <g key={datanode} className={`${styles.copy} ${styles[status]}`}>
          <rect {...box} rx={box.height / 2} />
          <CenteredText box={box} fontSize={fontSizes.small}>
            {datanode}
          </CenteredText>
        </g>
      ))}
    </g>
  )
}
