import { rddBlockId } from '../../../protocols/spark/state.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { describePartitionLocation, isReadFromCacheInStep, type LineageModel } from '../model/lineageModel.ts'
import type { LineageLayout } from './lineageLayout.ts'

/** Returns the possible notes for a partition, longest first. */
function listNoteTexts(model: LineageModel, rdd: number, row: number): string[] {
  const id = rddBlockId(rdd, row)
  const partition = model.partitions.get(id)
  const task = partition?.task ?? model.tasksOfStep.get(id)
  if (task === undefined) return []
  const { executor } = task
  const shortest = `on ${executor}`
  if (partition === undefined)
    return [`task ${task.partition} will run on ${executor}`, `will run on ${executor}`, shortest]
  const { status, wasStored, recomputed } = partition
  if (status === 'computing' && !recomputed) return [`task ${task.partition} runs on ${executor}`, shortest]
  if (status === 'unpersisted') return [`dropped on ${executor}`, shortest]
  if (
    status === 'cached' &&
    (model.cacheReads.has(id) || (model.isAboutOneTask && isReadFromCacheInStep(model, rdd, row)))
  )
    return [`read from ${executor}’s cache`, `read on ${executor}`, shortest]
  if (status === 'computed' && model.driver.rdds[rdd]?.isCheckpointed) return ['saved in a checkpoint', 'checkpoint']
  // It matters that an RDD is not stored if every iteration of a loop needs it.
  const isReused =
    model.driver.rdds.filter(({ dependencies }) => dependencies.some(({ parent }) => parent === rdd)).length > 2
  if (status === 'computed' && recomputed === null && !wasStored && isReused)
    return [`on ${executor}, not stored`, 'not stored']
  if (status === 'computed' && recomputed === null && task.shuffle !== null)
    return [`task ${task.partition} ran on ${executor}`, shortest]
  if (status === 'computed' && !wasStored && recomputed === null) {
    if (model.driver.rdds[rdd]?.splits === undefined)
      return [`passed through ${executor}, not stored`, `computed on ${executor}`, shortest]
    // The header above the column names the latest job, which may not be the job that read the file.
    const job = model.driver.stages[task.stage]?.job
    const read = `read by ${executor}`
    return job === model.stageOfRdd.get(rdd)?.job ? [read, shortest] : [`${read} in job ${job}`, read, shortest]
  }
  return [describePartitionLocation(partition), `${recomputed ? 'again' : status} on ${executor}`, shortest]
}

/**
 * Returns the note of a box, such as "recomputed on E1". One task computes a whole row of its stage, so boxes with
 * the same note share the note of the first box.
 */
export function choosePartitionCaption(
  model: LineageModel,
  { slots, width, hasNotes, hasNotesInBoxes }: LineageLayout,
  index: number,
  row: number,
): string | undefined {
  const slot = slots[index]
  if (!hasNotes || slot === undefined) return undefined
  const texts = listNoteTexts(model, slot.rddId, row)
  const hasSameNote = ({ lane, rddId }: typeof slot) =>
    lane === slot.lane && listNoteTexts(model, rddId, row)[0] === texts[0]
  const continuesNote = (strip: number) => slots.some((other) => other.strip === strip && hasSameNote(other))
  if (continuesNote(slot.strip - 1)) return undefined
  if (hasNotesInBoxes) return firstTextThatFits(texts, slot.width - 20, 13)
  let end = slot.strip + 1
  while (continuesNote(end)) end++
  return firstTextThatFits(
    texts,
    (slot.file?.x ?? slots.find(({ strip }) => strip === end)?.x ?? width) - slot.x - 8,
    13,
  )
}
