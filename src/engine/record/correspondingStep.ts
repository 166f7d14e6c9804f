import { stableNamesOfSteps } from '../run/stableNamesOfSteps.ts'
import { addNumbersToRepeatedMilestones } from './milestoneNames.ts'
import type { RecordedMilestone, Recording } from './recording.ts'

export interface CorrespondingStep {
  readonly step: number
  /** False if the moment does not occur in the changed run. `step` is then the latest earlier event that does. */
  readonly isSameMoment: boolean
}

/** Finds the step of a changed run that shows the same moment as `step` of the original run. */
export function findCorrespondingStep(original: Recording, step: number, changed: Recording): CorrespondingStep {
  if (step === 0) return { step, isSameMoment: true }
  if (original.complete && step === original.length) return { step: changed.length, isSameMoment: true }
  const milestone = findCorrespondingMilestone(original, step, changed)
  if (milestone !== undefined) return { step: milestone.step, isSameMoment: true }
  const stepsByName = new Map(stableNamesOfSteps(changed).map((name, i) => [name, i + 1]))
  const steps = stableNamesOfSteps(original)
    .slice(0, step)
    .map((name) => stepsByName.get(name))
  return { step: steps.findLast((found) => found !== undefined) ?? 0, isSameMoment: steps.at(-1) !== undefined }
}

/**
 * A setting can change the arguments of a milestone: with W = 1, `putOk(V1, 2)` becomes `putOk(V1, 1)`. If both runs
 * have equally many milestones of that kind, they then correspond in their order.
 */
function findCorrespondingMilestone(
  original: Recording,
  step: number,
  changed: Recording,
): RecordedMilestone | undefined {
  const milestone = addNumbersToRepeatedMilestones(original.milestones).find((item) => item.step === step)
  if (milestone === undefined) return undefined
  const listOfSameKind = ({ milestones }: Recording) =>
    addNumbersToRepeatedMilestones(milestones).filter(({ kind }) => kind === milestone.kind)
  const [before, after] = [listOfSameKind(original), listOfSameKind(changed)]
  const ids = new Set(before.map(({ id }) => id))
  const hasOtherArguments = before.length === after.length && after.some(({ id }) => !ids.has(id))
  return hasOtherArguments ? after[before.indexOf(milestone)] : after.find(({ id }) => id === milestone.id)
}
