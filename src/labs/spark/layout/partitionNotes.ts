import { rddBlockId } from '../../../protocols/spark/state.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { describePartitionLocation, type LineageModel } from '../model/lineageModel.ts'
import type { LineageLayout } from './lineageLayout.ts'

/**
 * Returns the note above a box, such as "recomputed on E1". One task computes a whole row of its stage, so boxes with
 * the same task and status share the note of the first box.
 */
export function fitPartitionNote(
  model: LineageModel,
  { slots, width, hasNotes }: LineageLayout,
  index: number,
  row: number,
): string | undefined {
  const noteAt = (slotIndex: number) => {
    const slot = slots[slotIndex]
    const id = rddBlockId(slot?.columns[0]?.rdd.id ?? -1, row)
    const partition = slot?.isFold ? undefined : model.partitions.get(id)
    if (partition === undefined) return undefined
    const { task, status } = partition
    const isRead = status === 'cached' && model.cacheReads.has(id)
    return { task, text: isRead ? `read from ${task.executor}’s cache` : describePartitionLocation(partition) }
  }
  const note = noteAt(index)
  const isSame = (other: typeof note) => other?.task.id === note?.task.id && other?.text === note?.text
  if (!hasNotes || note === undefined || isSame(noteAt(index - 1))) return undefined
  let end = index + 1
  while (isSame(noteAt(end))) end++
  const available = (slots[end]?.x ?? width) - (slots[index]?.x ?? 0) - 8
  return estimateTextWidth(note.text, 13) <= available
    ? note.text
    : truncateTextToWidth(`on ${note.task.executor}`, available, 13)
}
