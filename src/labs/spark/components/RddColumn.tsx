import { maxOverItems } from '../../../engine/text/collections.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { TONES } from '../../../scene/graphics/tones.ts'
import { SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import { NOTE_IN_BOX_HEIGHT } from '../layout/lineageLanes.ts'
import { findOpenShuffleOfSlot, type PositionedRddColumnOrPlaceholder } from '../layout/lineageLayout.ts'
import { choosePartitionCaption } from '../layout/partitionNotes.ts'
import { RDD_CACHE_BADGE_WIDTH } from '../layout/visibleColumns.ts'
import { formatRddTitle, type LineageColumn } from '../model/lineageColumns.ts'
import { listPartitionStatuses } from '../model/lineageModel.ts'
import { formatRecordForFigure } from '../model/recordText.ts'
import type { SparkScene } from '../scene.ts'
import { RddPartitionBox } from './RddPartitionBox.tsx'

/** With more columns, only a few could enlarge their records, and those would seem to matter most. */
const MAX_COLUMNS_WITH_LARGE_TEXT = 5

/**
 * Draws the name, operation and partitions of the RDD in a slot. Until the program defines the RDD,
 * only its outline is drawn.
 */
export function RddColumn(props: SparkScene & { slot: PositionedRddColumnOrPlaceholder }) {
  const { outline, model, layout, toggles, slot } = props
  const { x, width, boxes, columns, lane } = slot
  const { rdd, chain, operations } = columns[0] as LineageColumn
  const isDefined = (chain[0] ?? rdd).id < model.driver.definedRdds
  const isCached = isDefined && model.driver.rdds[rdd.id]?.isCached
  const { fetchesOpenFiles } = findOpenShuffleOfSlot(layout, slot)
  const isNamed = rdd.name !== null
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
      (toggles.locations && choosePartitionCaption(model, layout, layout.slots.indexOf(slot), partition)) ||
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
    <g data-rdd={rdd.id}>
      <text x={x} y={lane.top - (layout.hasInlineOperations ? 8 : 24)}>
        <tspan
          fill={TONES[isDefined && isNamed ? 'strong' : 'muted'].ink}
          {...(isNamed && { fontFamily: 'var(--font-code)', fontSize: 14, fontWeight: isDefined ? 700 : 400 })}
        >
          {name}
        </tspan>
        {isCached && (
          <tspan dx={8} fill={TONES.key.ink} fontWeight={600}>
            cached
          </tspan>
        )}
        {layout.hasInlineOperations && <tspan dx={8}>{operations}</tspan>}
      </text>
      {!layout.hasInlineOperations && <SmallFigureText x={x} y={lane.top - 12.5} text={operations} width={width} />}
      {rdd.partitions === 0 && <SmallFigureText x={x} y={lane.top + 16} text="no partitions" width={width} />}
      {boxes.map(({ partition: row, ...rect }, position) =>
        isDefined ? (
          <g key={row} data-partition={row}>
            <RddPartitionBox {...props} {...{ row, rect, maxFontSize, noteHeight }} note={notes[position]} />
          </g>
        ) : (
          <rect key={row} {...rect} rx={7} fill={TONES.background.tint} />
        ),
      )}
    </g>
  )
}
