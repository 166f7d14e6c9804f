import type { Sentence } from '../../engine/record/stepNote.ts'
import { addToCount } from '../../engine/text/collections.ts'
import { formatOrdinal } from '../../engine/text/plural.ts'
import type { FinishedRun, RunEvent, StoryStep } from './labStory.ts'

/** Returns the step of the user's first change, or 0 if there is no change. */
export const stepOfFirstChange = ({ changes }: Pick<FinishedRun, 'changes'>): number => changes[0]?.step.index ?? 0

/** Returns the key step that introduces a run. */
export const createStartStep = (headline: Sentence): StoryStep => ({ step: 0, label: 'Start', headline })

/** Returns a list with one event, or an empty list if there is no step or nothing to say. */
export const eventAt = (step: number | undefined, says: Sentence | undefined, isAboutTime?: boolean): RunEvent[] =>
  step === undefined || !says?.length ? [] : [{ step, says, isAboutTime }]

/** Numbers the names that occur more than once, as in "2nd read of key 14". */
export function numberRepeatedNames(names: readonly string[]): string[] {
  const [totals, counts] = [new Map<string, number>(), new Map<string, number>()]
  for (const name of names) addToCount(totals, name)
  return names.map((name) => (totals.get(name) === 1 ? name : `${formatOrdinal(addToCount(counts, name))} ${name}`))
}

/** Returns the step after which an action was due that has no step of its own, because its node was down. */
export function findStepOfSkippedAction({ scenario, recording }: FinishedRun, index: number): number {
  const isEarlierInScript = (other: number) => other < index && scenario.actions[other]?.at_step === undefined
  const previous = recording.steps.findLast(({ action }) => action !== undefined && isEarlierInScript(action))
  return scenario.actions[index]?.at_step ?? previous?.index ?? 0
}
