import {
  outcomeOfVerdict,
  type Property,
  VERDICT_HOLDS,
  VERDICT_SKIPPED_DURING_MULTI_NODE_CRASH,
} from '../../engine/checker/property.ts'
import type { Recording } from '../../engine/record/recording.ts'

/** A step at which a property became false, became true again, or could no longer be checked. */
export interface PropertyStatusChange {
  readonly step: number
  readonly holds: boolean
  /** Set if the property cannot be checked from this step on. */
  readonly isUndecided?: true
}

/** Returns all verdict changes of property number `index` in a recording, in order. */
export function findPropertyStatusChanges(
  recording: Recording,
  { kind }: Property,
  index: number,
): PropertyStatusChange[] {
  const changes: PropertyStatusChange[] = []
  let outcome = outcomeOfVerdict(recording.initialVerdicts[index] ?? VERDICT_HOLDS)
  for (const step of recording.verdictChanges) {
    // When several nodes crash at once, properties are checked only after the last crash.
    if (step.verdicts[index] === VERDICT_SKIPPED_DURING_MULTI_NODE_CRASH) continue
    const now = outcomeOfVerdict(step.verdicts[index] ?? VERDICT_HOLDS)
    if (now === outcome) continue
    // A property may be undecided at the start of the run. Its first verdict counts as a change only if it is a
    // violation. For a property that only has to hold eventually, being false at first is no violation.
    const isExpected = now === 'holds' || kind === 'eventually'
    const isFirst = outcome === 'undecided' && isExpected && changes.length === 0
    outcome = now
    if (isFirst) continue
    const change = { step: step.index, holds: outcome === 'holds' }
    changes.push(outcome === 'undecided' ? { ...change, isUndecided: true } : change)
  }
  return changes
}

/** Returns the next change after `cursor`. If there is none, wraps around to the first change of the run. */
export function nextPropertyStatusChange(
  changes: readonly PropertyStatusChange[],
  cursor: number,
): PropertyStatusChange | undefined {
  return changes.find((change) => change.step > cursor) ?? changes[0]
}
