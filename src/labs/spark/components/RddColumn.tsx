import { maxOverItems } from '../../../engine/text/collections.ts'
import { rddBlockId } from '../../../protocols/spark/state.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { ShuffleFileShape } from '../layout/dependencyArrows.ts'
import { NOTE_IN_BOX_HEIGHT } from '../layout/lineageLanes.ts'
import type { LineageDrawingProps, PositionedRddColumnOrPlaceholder } from '../layout/lineageLayout.ts'
import { choosePartitionCaption } from '../layout/partitionNotes.ts'
import { RDD_CACHE_BADGE_WIDTH } from '../layout/visibleColumns.ts'
import { formatRddTitle, type LineageColumn } from '../model/lineageColumns.ts'
import { isPartitionOutsideStep, type LineageOfWholeRun, listPartitionStatuses } from '../model/lineageModel.ts'
import { formatRecordForFigure } from '../model/recordText.ts'
import { colorOfShuffleTarget, findTargetOfShuffledRecord } from '../model/shuffleColors.ts'
import styles from './lineage.module.css'
import { RddPartitionBox } from './RddPartitionBox.tsx'

/** With more columns, only a few could enlarge their records, and those would seem to matter most. */
const MAX_COLUMNS_WITH_LARGE_TEXT = 5

/**
 * Draws the name, operation and partitions of the RDD in the layout's slot `index`. Until the program defines the RDD,
 * only its outline is drawn.
 */
export function RddColumn({
  outline,
  model,
  layout,
  index,
  files,
  chosen,
  toggles: { records, locations },
}: LineageDrawingProps & {
  outline: LineageOfWholeRun
  index: number
  files: readonly ShuffleFileShape[] | undefined
}) {
  const { x, width, boxes, columns, lane, strip } = layout.slots[index] as PositionedRddColumnOrPlaceholder
  const { rdd, chain, operations, dependencies } = columns[0] as LineageColumn
  const isDefined = (chain[0] ?? rdd).id < model.driver.definedRdds
  const isCached = isDefined && model.driver.rdds[rdd.id]?.isCached
  const writer = layout.slots.find(({ file, rddId }) => file && (rddId === rdd.id || rddId === dependencies[0]?.parent))
  const previous = layout.slots.find((slot) => slot.strip === strip - 1 && slot.lane === lane && !slot.isFold)
  const fetchesOpenFiles = writer && writer.rddId !== rdd.id && dependencies[0]?.kind === 'shuffle'
  const name = truncateTextToWidth(formatRddTitle(rdd), width - (isCached ? RDD_CACHE_BADGE_WIDTH + 6 : 0), 14, 'code')

  const samples = listPartitionStatuses(rdd.splits ? outline : model, rdd).map(
    (partition) => partition?.records?.sample ?? [],
  )
  const widestRecord = maxOverItems(
    samples.flat(),
    (record) => estimateTextWidth(formatRecordForFigure(record), 1, 'code'),
    1,
  )
  // A box that is not level with the label of its row names its partition.
  const notes = boxes.map(
    ({ partition, height }, position) =>
      (locations && choosePartitionCaption(model, layout, index, partition)) ||
      (layout.hasNotes && fetchesOpenFiles && height !== layout.rows[position]?.height && `partition ${partition}`),
  )
  const noteHeight = layout.hasNotesInBoxes && notes.some(Boolean) ? NOTE_IN_BOX_HEIGHT : 0
  // The boxes of a column share one font size.
  const lineHeight =
    (maxOverItems(boxes, ({ height }) => height) - 14 - noteHeight) / maxOverItems(samples, ({ length }) => length, 1)
  const maxFontSize =
    layout.hasNotes && layout.slots.length <= MAX_COLUMNS_WITH_LARGE_TEXT
      ? Math.min((width - 22) / widestRecord, lineHeight * 0.7)
      : 0

  return (
    <g data-rdd={rdd.id} data-undefined={!isDefined || undefined}>
      <text
        className={rdd.name === null ? styles.muted : styles.rddName}
        x={x}
        y={lane.top - (layout.hasInlineOperations ? 8 : 24)}
      >
        {name}
        {isCached && (
          <tspan className={styles.tag} dx={8}>
            cached
          </tspan>
        )}
        {layout.hasInlineOperations && (
          <tspan className={styles.operation} dx={8}>
            {operations}
          </tspan>
        )}
      </text>
      {!layout.hasInlineOperations && (
        <text x={x} y={lane.top - 8}>
          {truncateTextToWidth(operations, width, 13)}
        </text>
      )}
      {boxes.map(({ partition: row, ...rect }, position) => {
        if (!isDefined) return <rect key={row} className={styles.placeholder} {...rect} rx={7} />
        const id = rddBlockId(rdd.id, row)
        const partition = model.partitions.get(id)
        const file = files?.find((shape) => shape.sheet && shape.rdd === rdd.id && shape.partition === row)
        const input = previous && model.partitions.get(rddBlockId(previous.rddId, row))
        return (
          <g
            key={row}
            color={fetchesOpenFiles ? colorOfShuffleTarget(row) : undefined}
            data-partition={row}
            data-in-step={model.tasksOfStep.has(id) || undefined}
            data-task-of-step={(partition && model.tasksOfStep.get(id)?.id === partition.task.id) || undefined}
            data-new={rdd.id === model.newestRdd || undefined}
            data-writes-file={file && true}
            data-chosen={(partition && partition.task.executor === chosen) || undefined}
          >
            <RddPartitionBox
              rect={rect}
              partition={partition}
              isFile={rdd.splits !== undefined}
              fileLines={(rdd.splits && outline.partitions.get(id)?.records) || undefined}
              pendingText={rdd.id === model.newestRdd ? `partition ${row}` : undefined}
              maxFontSize={maxFontSize}
              isDimmed={isPartitionOutsideStep(model, rdd.id, row)}
              continuesTask={input?.task.id === partition?.task.id}
              namesExecutor={
                locations &&
                (model.tasksOfStep.has(id) || partition?.status !== 'computed') &&
                !layout.hasNotes &&
                !layout.slots.some((slot) => slot.file && slot.strip > strip)
              }
              note={notes[position]}
              noteHeight={noteHeight}
              noteGap={layout.noteGap}
              openFile={file}
              showsRecords={records}
              targetOf={(record) => writer && findTargetOfShuffledRecord(model, writer.rddId, record)}
            />
          </g>
        )
      })}
    </g>
  )
}
