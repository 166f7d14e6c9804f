import { rddBlockId, shuffleFileId } from '../../../protocols/spark/state.ts'
import { type DependencyArrow, layOutDependencyArrows, type ShuffleFileShape } from '../layout/dependencyArrows.ts'
import type { LineageDrawingProps } from '../layout/lineageLayout.ts'
import { isPartitionRecomputed, type LineageModel } from '../model/lineageModel.ts'
import { formatShuffleBlock } from '../model/recordText.ts'
import styles from './lineage.module.css'
import { fileIconSvgPath } from './RddPartitionBox.tsx'

/** The styles of arrows, in drawing order, so that the important arrows are on top. */
const TONES = ['pale', 'used', 'computing', 'recomputed'] as const
const ARROWHEADS = { pale: 'head-pale', used: 'head-route', computing: 'head-finger', recomputed: 'head-recomputed' }

function toneOf({ dependency, source, target }: DependencyArrow, model: LineageModel): (typeof TONES)[number] {
  const partition = model.partitions.get(rddBlockId(target.rdd, target.partition))
  if (partition === undefined) return 'pale'
  // A shuffle has many arrows, so they are marked as recomputed only if the partition was lost.
  const isHighlighted = dependency.kind === 'narrow' || partition.recomputed === 'lost'
  if (isPartitionRecomputed(partition) && isHighlighted) return 'recomputed'
  if (dependency.kind === 'narrow') return partition.status === 'computing' ? 'computing' : 'used'
  if (partition.status !== 'computing') return 'pale'
  return model.shuffleFiles.get(shuffleFileId(dependency.shuffle, source))?.status === 'lost' ? 'pale' : 'computing'
}

/** Draws the arrows between partitions, and the shuffle files at which the arrows of a wide dependency start. */
export function DependencyArrows({ model, layout }: LineageDrawingProps) {
  const { arrows, files } = layOutDependencyArrows(layout)
  const isDefined = (rdd: number) => rdd < model.driver.definedRdds
  const arrowsWith = (tone: string) =>
    arrows.filter((arrow) => isDefined(arrow.target.rdd) && toneOf(arrow, model) === tone)
  return (
    <>
      {TONES.map((tone) => (
        <g key={tone} className={styles.arrows} data-tone={tone}>
          {arrowsWith(tone).map(({ path, dependency }, index) => (
            <path key={index} d={path} markerEnd={`url(#${ARROWHEADS[tone]})`} data-dependency={dependency.kind} />
          ))}
        </g>
      ))}
      {files.map(
        (placed) =>
          isDefined(placed.rdd) && (
            <ShuffleFile key={shuffleFileId(placed.shuffle, placed.partition)} model={model} placed={placed} />
          ),
      )}
    </>
  )
}

function ShuffleFile({ model, placed }: { model: LineageModel; placed: ShuffleFileShape }) {
  const { shuffle, partition, blocks, showsRecords } = placed
  const id = shuffleFileId(shuffle, partition)
  const file = model.shuffleFiles.get(id)
  const tone = file?.status === 'stored' && file.lostOn !== null ? 'recomputed' : (file?.status ?? 'pending')
  const texts = file?.status === 'stored' ? file.blocks.map(formatShuffleBlock) : []
  return (
    <g data-shows-records={showsRecords || undefined}>
      {texts.length > 0 && <title>{texts.map((text, i) => `For partition ${i}: ${text || 'empty'}`).join('\n')}</title>}
      <path className={styles.file} d={blocks.map(fileIconSvgPath).join('')} data-shuffle-file={id} data-tone={tone} />
      {showsRecords &&
        blocks.map(({ x, y, height }, i) => (
          <text key={i} className={styles.record} x={x + 5} y={y + height / 2 + 4}>
            {texts[i]}
          </text>
        ))}
    </g>
  )
}
