import { rddBlockId } from '../../../protocols/spark/state.ts'
import { truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { LineageDrawingProps, PositionedRddColumnOrPlaceholder } from '../layout/lineageLayout.ts'
import { choosePartitionCaption } from '../layout/partitionNotes.ts'
import { SHUFFLE_FILE_GAP } from '../layout/shuffleFileWidths.ts'
import { RDD_CACHE_BADGE_WIDTH } from '../layout/visibleColumns.ts'
import { formatRddTitle, type LineageColumn } from '../model/lineageColumns.ts'
import { isPartitionRecomputed } from '../model/lineageModel.ts'
import styles from './lineage.module.css'
import { RddPartitionBox } from './RddPartitionBox.tsx'

/**
 * Draws the name, operation and partitions of the RDD in the layout's slot `index`. Until the program defines the RDD,
 * only its outline is drawn.
 */
export function RddColumn({
  model,
  layout,
  index,
  chosen,
  toggles: { records, locations, dependencies },
}: LineageDrawingProps & { index: number }) {
  const { x, width, boxes, columns, fileWidth } = layout.slots[index] as PositionedRddColumnOrPlaceholder
  const { rdd, chain, operations } = columns[0] as LineageColumn
  const isDefined = (chain[0] ?? rdd).id < model.driver.definedRdds
  const isCached = isDefined && model.driver.rdds[rdd.id]?.isCached
  const name = truncateTextToWidth(formatRddTitle(rdd), width - (isCached ? RDD_CACHE_BADGE_WIDTH + 6 : 0), 14, 'code')

  return (
    <g data-rdd={rdd.id} data-undefined={!isDefined || undefined}>
      <text className={rdd.name === null ? styles.unnamed : styles.rddName} x={x} y={layout.top - 24}>
        {name}
        {isCached && (
          <tspan className={styles.tag} dx={8}>
            cached
          </tspan>
        )}
      </text>
      <text x={x} y={layout.top - 8}>
        {truncateTextToWidth(operations, width, 13)}
      </text>
      {dependencies && fileWidth !== undefined && (
        <text x={x + width + SHUFFLE_FILE_GAP} y={layout.top - 8}>
          Shuffle file
        </text>
      )}
      {boxes.map(({ partition: row, x, y, width, height }) => {
        const rect = { x, y, width, height }
        if (!isDefined) return <rect key={row} className={styles.placeholder} {...rect} rx={7} />
        const id = rddBlockId(rdd.id, row)
        const partition = model.partitions.get(id)

        const note = locations && choosePartitionCaption(model, layout, index, row)
        return (
          <g
            key={row}
            data-partition={row}
            data-in-step={model.tasksOfStep.has(id) || undefined}
            data-chosen={(partition && partition.task.executor === chosen) || undefined}
          >
            <RddPartitionBox
              rect={rect}
              partition={partition}
              isFile={rdd.operation === 'textFile'}
              name={`${formatRddTitle(rdd)}[${row}]`}
              namesExecutor={locations && !layout.hasNotes}
              showsRecords={records}
            />
            {note && (
              <text
                className={styles.note}
                x={x}
                y={rect.y - layout.noteGap}
                data-tone={isPartitionRecomputed(partition) ? 'recomputed' : partition?.status}
              >
                {note}
              </text>
            )}
          </g>
        )
      })}
    </g>
  )
}
