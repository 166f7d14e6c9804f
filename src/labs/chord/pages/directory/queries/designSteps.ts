import type { Sentence } from '../../../../../engine/record/stepNote.ts'
import { formatWithSeparators } from '../../../../../engine/text/plural.ts'
import { changedValueInSentence, say } from '../../../../../narration/sentence.ts'
import type { LookupMethodSectionState } from '../../../../../page-models/chord/directory/directoryState.ts'
import type { LookupMeasurement } from '../../../../../page-models/chord/directory/measureLookupSystem.ts'

/** A step of the "Finding keys" section. */
interface LookupMethodStep extends Omit<LookupMethodSectionState, 'power'> {
  /** The short label in the step bar, and the longer label for screen readers. */
  readonly text: string
  readonly description: string
}

/**
 * The steps go from a central directory to a distributed lookup, then show the effects of a crash and of wrong fingers
 * (CS162 slides 11 and 12).
 */
export const LOOKUP_METHOD_TOUR_STEPS: readonly LookupMethodStep[] = [
  { design: 'directory', trouble: 'none', text: 'Directory', description: 'A central directory' },
  { design: 'successors', trouble: 'none', text: 'Successors', description: 'A ring with successors only' },
  { design: 'fingers', trouble: 'none', text: 'Fingers', description: 'A ring with fingers' },
  { design: 'directory', trouble: 'crashed', text: '✕ Directory', description: 'The directory crashes' },
  { design: 'fingers', trouble: 'crashed', text: '✕ Node', description: 'A node crashes' },
  { design: 'fingers', trouble: 'wrecked', text: 'Wrong fingers', description: 'A ring with only wrong fingers' },
]

/**
 * Returns the index of the step that matches a state. If none matches exactly, returns the first step with the same
 * design.
 */
export function findLookupMethodTourStep({ design, trouble }: LookupMethodSectionState): number {
  const exact = LOOKUP_METHOD_TOUR_STEPS.findIndex((step) => step.design === design && step.trouble === trouble)
  return exact === -1 ? LOOKUP_METHOD_TOUR_STEPS.findIndex((step) => step.design === design) : exact
}

/** Formats a fraction as a percentage. It never rounds up to 100%. */
export const formatQueryPercentage = (share: number) => {
  if (share > 0.99 && share < 1) return 'more than 99%'
  return share > 0 && share < 0.1 ? `${(share * 100).toPrecision(2)}%` : `${Math.round(share * 100)}%`
}

/** Formats 3.84 as "3.8" and 526.7 as "527". */
export const formatHopOrEntryCount = (value: number) =>
  value >= 100 || Number.isInteger(value) ? formatWithSeparators(Math.round(value)) : value.toFixed(1)

/**
 * Returns the narration for a state, using the measured values.
 * @param base the measurement of the same design without the fault.
 */
export function narrateLookupMethod(
  { design, trouble }: LookupMethodSectionState,
  now: LookupMeasurement,
  base: LookupMeasurement,
): Sentence {
  const right = formatQueryPercentage(now.right)
  const steps = formatHopOrEntryCount(now.steps.mean)
  if (trouble === 'crashed' && design === 'directory') {
    return say`The directory is a single point of failure. After it crashes, ${changedValueInSentence(`${formatQueryPercentage(now.answered)} of the queries`)} are answered, although all nodes are up.`
  }
  if (trouble === 'crashed') {
    return say`A node crashes. Its predecessor falls back on the next successor, so ${changedValueInSentence(`${right} of the queries`)} get the correct answer.`
  }
  if (trouble === 'wrecked' && design === 'fingers') {
    return say`With random fingers, a query takes ${changedValueInSentence(`${steps} hops`)} instead of ${formatHopOrEntryCount(base.steps.mean)}. Still, ${right} of the answers are correct, because the successors are correct.`
  }
  if (design === 'directory') {
    return say`A central directory lists all ${formatHopOrEntryCount(now.entries.max)} nodes. It handles ${changedValueInSentence(formatQueryPercentage(now.load.max))} of the queries, so it is a hot spot.`
  }
  if (design === 'successors') {
    return say`Each node knows only its next two successors. A query takes ${changedValueInSentence(`${steps} hops`)} on average, so each node handles ${formatQueryPercentage(now.load.mean)} of all queries.`
  }
  return say`With finger tables, an average node knows ${formatHopOrEntryCount(now.entries.mean)} others, and an average query takes ${changedValueInSentence(`${steps} hops`)}. The busiest node handles ${formatQueryPercentage(now.load.max)} of the queries.`
}
