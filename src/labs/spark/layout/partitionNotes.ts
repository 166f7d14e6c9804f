import type { RddPartitionStatus } from '../../../protocols/spark/partitionStatus.ts'
import { rddBlockId } from '../../../protocols/spark/state.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { LineageColumn } from '../model/lineageColumns.ts'
import { describePartitionLocation, type LineageModel } from '../model/lineageModel.ts'
import type { LineageLayout } from './lineageLayout.ts'

/** Returns the possible notes for a partition, longest first. */
function listNoteTexts(partition: RddPartitionStatus, isFile: boolean): string[] {
  const { status, task, lostOn, wasStored, recomputed } = partition
  const location = describePartitionLocation(partition)
  if (status === 'cached' && lostOn !== null) return [location, `cached again on ${task.executor}`, 'cached again']
  if (status !== 'computed' || wasStored || recomputed !== null) return [location]
  if (isFile) return [`read by ${task.executor}`]
  return [`passed through ${task.executor}, not stored`, `passed through ${task.executor}`, `via ${task.executor}`]
}

/**
 * Returns the note above a box, such as "recomputed on E1". One task computes a whole row of its stage, so boxes with
 * the same task and status share the note of the first box.
 */
export function choosePartitionCaption(
  model: LineageModel,
  { slots, width, hasNotes }: LineageLayout,
  index: number,
  row: number,
): string | undefined {
  const noteAt = (slotIndex: number) => {
    const slot = slots[slotIndex]
    if (slot === undefined || slot.isFold) return undefined
    const { rdd } = slot.columns[0] as LineageColumn
    const id = rddBlockId(rdd.id, row)
    const partition = model.partitions.get(id)
    if (partition === undefined) return undefined
    const { task, status } = partition
    const isRead = status === 'cached' && model.cacheReads.has(id)
    const isFile = rdd.operation === 'textFile'
    const texts = isRead ? [`read from ${task.executor}’s cache`] : listNoteTexts(partition, isFile)
    // The header above the column names the latest job. If an earlier job read the input file, the note above the
    // partition names that earlier job.
    const job = model.driver.stages[task.stage]?.job
    const isEarlierRead = isFile && status === 'computed' && job !== model.stageOfRdd.get(rdd.id)?.job
    return { task, texts: isEarlierRead ? [`${texts[0]} in job ${job}`, ...texts] : texts }
  }
  const note = noteAt(index)
  const isSame = (other: typeof note) => other?.task.id === note?.task.id && other?.texts[0] === note?.texts[0]
  if (!hasNotes || note === undefined || isSame(noteAt(index - 1))) return undefined
  let end = index + 1
  while (isSame(noteAt(end))) end++
  const available = (slots[end]?.x ?? width) - (slots[index]?.x ?? 0) - 8
  return (
    note.texts.find((text) => estimateTextWidth(text, 13) <= available) ??
    truncateTextToWidth(`on ${note.task.executor}`, available, 13)
  )
}
