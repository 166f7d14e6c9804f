import { describeSourceOfCounterexample, formatNoViolationMessage } from '../../engine/checker/formatResult.ts'
import type { Property } from '../../engine/checker/property.ts'
import { formatCountWithSeparators } from '../../engine/text/plural.ts'
import type { ModelCheckProgress } from './counterexampleSearch.ts'

/** Formats the answer to "Can this break?", based on the search so far. */
export function formatModelCheckAnswer(found: ModelCheckProgress, { kind, isEndCondition }: Property): string {
  const { outcome, depth, counterexample } = found
  if (outcome !== 'violated') return formatNoViolationMessage(found)
  if (counterexample === undefined)
    return kind === 'always'
      ? 'Yes, it is already violated at this step.'
      : 'Yes, it is false at this step and can never hold again.'
  const { move, steps } = counterexample
  const count = move ? formatCountWithSeparators(depth, move) : formatCountWithSeparators(steps.length, 'step')
  const [first, last] = [steps[0]?.number, steps.at(-1)?.number]
  // If the search starts in the middle of a run, the counterexample does not begin at step 1 of the timeline. So also
  // give its first and last step numbers.
  const range = first === last ? `step ${last}` : `steps ${first} to ${last}`
  const length = last === undefined || (first === '1' && !move) ? count : `${count} (${range})`
  const event = isEndCondition
    ? 'a run can get stuck while it is false,'
    : `it can ${kind === 'always' ? 'be violated' : 'become permanently false'}`
  return `Yes, ${event} in ${length}. ${describeSourceOfCounterexample(found)}`
}

export const formatModelCheckProgress = (found: ModelCheckProgress | undefined): string =>
  found === undefined
    ? 'Searching for a counterexample…'
    : `Searching… Checked ${formatCountWithSeparators(found.states, 'state')}, up to ${formatCountWithSeparators(found.depth, 'event')} after this step`
