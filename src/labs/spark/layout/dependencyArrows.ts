import { range } from 'd3-array'
import type { RddDependency } from '../../../protocols/spark/program/types.ts'
import { formatSvgPoint, type PixelRect, type Point, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { LineageColumn } from '../model/lineageColumns.ts'
import type { LineageLayout, PositionedRddColumnOrPlaceholder } from './lineageLayout.ts'
import { COLLAPSED_SHUFFLE_FILE_WIDTH, SHUFFLE_FILE_GAP } from './shuffleFileWidths.ts'

const MIN_BLOCK_PITCH = 8
const MAX_BLOCK_PITCH = 19

export interface DependencyArrow {
  readonly dependency: RddDependency
  /** The partition of the parent that the arrow leaves. */
  readonly source: number
  readonly target: { readonly rdd: number; readonly partition: number }
  readonly path: string
}

/**
 * The shuffle file beside a partition. It is drawn with one block for each partition of the child RDD, or as a single
 * block if these do not fit.
 */
export interface ShuffleFileShape {
  readonly shuffle: number
  readonly rdd: number
  readonly partition: number
  readonly blocks: readonly PixelRect[]
  readonly showsRecords: boolean
}

function curveTo(from: Point, to: Point): string {
  const middle = (from.x + to.x) / 2
  return `C${[
    { x: middle, y: from.y },
    { x: middle, y: to.y },
    { x: to.x - 6, y: to.y },
  ]
    .map(formatSvgPoint)
    .join(' ')}H${to.x}`
}

function placeBlocks(box: PixelRect, count: number, width = COLLAPSED_SHUFFLE_FILE_WIDTH): PixelRect[] {
  const shown = box.height / count >= MIN_BLOCK_PITCH ? count : 1
  const pitch = Math.min(MAX_BLOCK_PITCH, box.height / shown)
  const top = box.y + (box.height - shown * pitch) / 2 + 1.5
  return range(shown).map((i) => ({
    x: box.x + box.width + SHUFFLE_FILE_GAP,
    y: top + i * pitch,
    width,
    height: pitch - 3,
  }))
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
        if (slot.isFold && from !== to - 1) continue
        const key = `${from} ${to} ${dependency.kind === 'narrow' ? dependency.offset : 'shuffle'}`
        if (!found.has(key)) found.set(key, { from, to, child, dependency })
      }
  })
  return [...found.values()]
}

/** Routes the arrows. An arrow between columns that are not neighbors passes below the boxes between them. */
export function layOutDependencyArrows({ slots }: LineageLayout): {
  arrows: DependencyArrow[]
  files: ShuffleFileShape[]
} {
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
    sources.forEach((box, sourceIndex) => {
      const { partition } = box
      const hasFile = dependency.kind === 'shuffle' && !parentSlot.isFold
      const blocks = hasFile ? placeBlocks(box, child.rdd.partitions, parentSlot.fileWidth) : []
      // A partition with several shuffle files shows only the file for the nearest child.
      const key = `${from} ${partition}`
      if (hasFile && !files.has(key))
        files.set(key, {
          shuffle: dependency.shuffle,
          rdd: dependency.parent,
          partition,
          blocks,
          showsRecords: parentSlot.fileWidth !== undefined,
        })
      for (const target of targets) {
        if (dependency.kind === 'narrow' && target.partition !== partition + dependency.offset) continue
        const spread = dependency.kind === 'shuffle' ? (sourceIndex + 0.5) / sources.length - 0.5 : 0
        const end = { x: target.x - 1, y: rectCenter(target).y + spread * Math.min(40, target.height - 6) }
        let path: string
        if (to === from + 1) {
          const origin = blocks[target.partition] ?? blocks[0] ?? box
          const start = { x: origin.x + origin.width, y: rectCenter(origin).y }
          path = `M${formatSvgPoint(start)}${curveTo(start, end)}`
        } else {
          const origin = blocks.at(-1) ?? box
          const start = { x: origin.x + origin.width - (hasFile ? 5 : 10), y: origin.y + origin.height }
          const turn = { x: childSlot.x - childSlot.gap, y: box.rowBottom + 4.5 }
          const lowEnd = dependency.kind === 'narrow' ? { ...end, y: target.y + target.height - 6 } : end
          path = `M${formatSvgPoint(start)}V${turn.y - 3}q0 3 3 3H${turn.x}${curveTo(turn, lowEnd)}`
        }
        arrows.push({ dependency, source: partition, target: { rdd: child.rdd.id, partition: target.partition }, path })
      }
    })
  }
  return { arrows, files: [...files.values()] }
}
