import { range, sum } from 'd3-array'
import type { RddDependency } from '../../../protocols/spark/program/types.ts'
import { rddBlockId, type SparkRecordsSummary, shuffleFileId } from '../../../protocols/spark/state.ts'
import {
  formatSvgPoint,
  type PixelRect,
  type Point,
  rectCenter,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import type { LineageColumn } from '../model/lineageColumns.ts'
import type { LineageModel } from '../model/lineageModel.ts'
import { NOTE_IN_BOX_HEIGHT } from './lineageLanes.ts'
import type { LineageLayout, PositionedRddColumnOrPlaceholder } from './lineageLayout.ts'

const MIN_BLOCK_PITCH = 8
const MAX_BLOCK_PITCH = 72
const RECORD_PITCH = { min: 16, max: 34 }
/** The distance between the arrows that arrive from open shuffle files, which leaves space for a slot at each. */
const FETCH_PITCH = { min: 25, max: 34 }
/** The place of a shuffle file that does not show its records, measured from its partition. */
const CLOSED_FILE = { gap: 6, width: 9 }
/** In a narrower gap, the curves of a shuffle would merge into one vertical bundle, so its lines are straight. */
const MIN_WIDTH_FOR_CURVES = 40

export interface DependencyArrow {
  readonly dependency: RddDependency
  /** The partition of the parent that the arrow leaves. */
  readonly source: number
  readonly target: { readonly rdd: number; readonly partition: number }
  readonly path: string
  /** The records that a wide dependency carries, while its shuffle file exists. */
  readonly block: SparkRecordsSummary | undefined
  /** The place for the fetched block inside the target partition, if the file is open and there is space. */
  readonly slot: PixelRect | undefined
}

/** The distance between the edge of a box or of an open shuffle file and its records. */
export const RECORD_INSET = 8

/**
 * The shuffle file beside a partition. It is drawn with one block for each partition of the child RDD, or as a single
 * block if these do not fit.
 */
export interface ShuffleFileShape {
  readonly shuffle: number
  readonly rdd: number
  readonly partition: number
  readonly blocks: readonly PixelRect[]
  /** The records of each block, while the file exists. */
  readonly contents: readonly SparkRecordsSummary[] | undefined
  /** The outline of a file that shows its records. */
  readonly sheet: PixelRect | undefined
  /** Whether each record has its own row, which shows that the task has combined nothing. */
  readonly listsRecords: boolean
}

/** Returns the SVG path commands for a curve that leaves and arrives horizontally. */
export function horizontalCurveTo(from: Point, to: Point): string {
  const middle = (from.x + to.x) / 2
  return `C${middle} ${from.y} ${middle} ${to.y} ${to.x - 6} ${to.y}H${to.x}`
}

/** Centers the blocks in `area`. `rows` has the number of rows of each block, which is 0 for a hidden block. */
function stackBlocks(area: PixelRect, rows: readonly number[]): PixelRect[] {
  const pitch = Math.min(MAX_BLOCK_PITCH, area.height / Math.max(1, sum(rows)))
  const gap = pitch > 26 ? 7 : 3
  const top = area.y + (area.height - sum(rows) * pitch + gap) / 2
  return rows.map((count, i) => ({
    ...area,
    y: top + sum(rows.slice(0, i)) * pitch - (count > 0 ? 0 : gap / 2),
    height: Math.max(0, count * pitch - gap),
  }))
}

/** Returns the place of one record in a block that lists its `count` records. */
export function getRecordRow(block: PixelRect, index: number, count: number): PixelRect {
  const pitch = Math.min(RECORD_PITCH.max, (block.height + 2) / count)
  const center = rectCenter(block)
  return rectCenteredAt({ ...center, y: center.y + (index - (count - 1) / 2) * pitch }, block.width, pitch - 2)
}

/**
 * Lists the dependencies between the figure's columns. A fold (a placeholder for hidden columns) represents many RDDs,
 * so its dependencies of the same kind are merged into one.
 */
function listSlotDependencies(slots: readonly PositionedRddColumnOrPlaceholder[]) {
  const slotOfRdd = new Map(slots.flatMap((slot, index) => slot.columns.map(({ rdd }) => [rdd.id, index] as const)))
  const found = new Map<string, { from: number; to: number; child: LineageColumn; dependency: RddDependency }>()
  slots.forEach((slot, to) => {
    for (const child of slot.columns)
      for (const dependency of child.dependencies) {
        const from = slotOfRdd.get(dependency.parent) as number
        if (slot.isFold && slots[from]?.strip !== slot.strip - 1) continue
        // The cartesian product of an RDD with itself has two different dependencies on the same parent.
        const key = `${from} ${to} ${dependency.kind === 'narrow' ? JSON.stringify(dependency.groups ?? dependency.offset) : 'shuffle'}`
        if (!found.has(key)) found.set(key, { from, to, child, dependency })
      }
  })
  return [...found.values()]
}

/** Routes the arrows. An arrow between columns that are not neighbors passes below the boxes between them. */
export function layOutDependencyArrows({ slots }: LineageLayout, { shuffleFiles, partitions }: LineageModel) {
  const arrows: DependencyArrow[] = []
  const files = new Map<string, ShuffleFileShape>()
  for (const { from, to, child, dependency } of listSlotDependencies(slots)) {
    const [parentSlot, childSlot] = [slots[from], slots[to]] as [
      PositionedRddColumnOrPlaceholder,
      PositionedRddColumnOrPlaceholder,
    ]
    const parentCount = parentSlot.columns.find(({ rdd }) => rdd.id === dependency.parent)?.rdd.partitions ?? 0
    const sources = parentSlot.boxes.filter(({ partition }) => partition < parentCount)
    const targets = childSlot.boxes.filter(({ partition }) => partition < child.rdd.partitions)
    const fileOf = (source: number) =>
      dependency.kind === 'shuffle' ? shuffleFiles.get(shuffleFileId(dependency.shuffle, source)) : undefined
    const hasPairsFor = (source: number, target: number) => fileOf(source)?.blocks[target]?.count !== 0
    sources.forEach((box) => {
      const { partition } = box
      const file = fileOf(partition)
      const contents = file?.status === 'stored' ? file.blocks : undefined
      const hasFile = dependency.kind === 'shuffle' && !parentSlot.isFold
      const sheet = hasFile && parentSlot.file ? { ...box, ...parentSlot.file } : undefined
      const counts = contents?.map(({ count, sample }) => (count > sample.length ? Infinity : count)) ?? []
      const listsRecords =
        counts.some((count) => count > 1) &&
        sum(counts) * RECORD_PITCH.min <= box.height &&
        sum(counts) === partitions.get(rddBlockId(dependency.parent, partition))?.records?.count
      const rows = listsRecords ? counts : range(child.rdd.partitions).map((i) => Number(hasPairsFor(partition, i)))
      const strip = { ...box, x: box.x + box.width + CLOSED_FILE.gap, width: CLOSED_FILE.width }
      const closed = box.height / rows.length >= MIN_BLOCK_PITCH ? rows.map(() => 1) : [1]
      const blocks = sheet ? stackBlocks(sheet, rows) : hasFile ? stackBlocks(strip, closed) : []
      // A partition with several shuffle files shows only the file for the nearest child.
      const key = `${from} ${partition}`
      if (hasFile && !files.has(key))
        files.set(key, {
          shuffle: dependency.shuffle,
          rdd: dependency.parent,
          partition,
          blocks,
          contents,
          sheet,
          listsRecords,
        })
      for (const target of targets) {
        if (
          dependency.kind === 'narrow' &&
          !(dependency.groups?.[target.partition] ?? [target.partition - dependency.offset]).includes(partition)
        )
          continue
        // An open file has no arrow for an empty block, so the other arrows share its space.
        const senders = sheet ? sources.filter((other) => hasPairsFor(other.partition, target.partition)) : sources
        const spread =
          dependency.kind === 'shuffle' && senders.includes(box)
            ? (senders.indexOf(box) + 0.5) / senders.length - 0.5
            : 0
        const pitch = Math.min(FETCH_PITCH.max, (target.height - NOTE_IN_BOX_HEIGHT - 14) / senders.length)
        const hasSlot = sheet !== undefined && pitch >= FETCH_PITCH.min
        const offset = hasSlot
          ? NOTE_IN_BOX_HEIGHT / 2 + spread * pitch * senders.length
          : spread * Math.min(40, target.height - 6)
        const end = { x: target.x - 1, y: rectCenter(target).y + offset }
        const slot = hasSlot
          ? {
              x: target.x + RECORD_INSET,
              y: end.y - pitch / 2 + 1.5,
              width: target.width - 2 * RECORD_INSET,
              height: pitch - 3,
            }
          : undefined
        let path: string
        if (childSlot.strip === parentSlot.strip + 1) {
          const origin = blocks[target.partition] ?? blocks[0] ?? box
          const start = { x: (sheet ?? origin).x + (sheet ?? origin).width, y: rectCenter(origin).y }
          const isTight = dependency.kind === 'shuffle' && end.x - start.x < MIN_WIDTH_FOR_CURVES
          path = `M${formatSvgPoint(start)}${isTight ? `L${formatSvgPoint(end)}` : horizontalCurveTo(start, end)}`
        } else {
          const origin = sheet ?? blocks.at(-1) ?? box
          const start = { x: origin.x + origin.width - (hasFile ? 5 : 10), y: origin.y + origin.height }
          const turn = { x: childSlot.x - childSlot.gap, y: box.y + box.height + 4.5 }
          const lowEnd = dependency.kind === 'narrow' ? { ...end, y: target.y + target.height - 6 } : end
          path = `M${formatSvgPoint(start)}V${turn.y - 3}q0 3 3 3H${turn.x}${horizontalCurveTo(turn, lowEnd)}`
        }
        arrows.push({
          dependency,
          source: partition,
          target: { rdd: child.rdd.id, partition: target.partition },
          path,
          block: contents?.[target.partition],
          slot,
        })
      }
    })
  }
  return { arrows, files: [...files.values()] }
}
