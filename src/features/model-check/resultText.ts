import { formatNoViolationMessage, SHORTER_COUNTEREXAMPLE_NOTICE } from '../../engine/checker/formatResult.ts'
import type { Property } from '../../engine/checker/property.ts'
import { formatCountWithSeparators } from '../../engine/text/plural.ts'
import type { ModelCheckProgress } from './counterexampleSearch.ts'

/** Formats the answer to "Can this break?", based on the search so far. */
export function formatModelCheckAnswer(found: ModelCheckProgress, { kind }: Property): string {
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
  const answer =
    kind === 'always' ? `Yes, it can be violated in ${length}.` : `Yes, it can become permanently false in ${length}.`
  return found.mayNotBeShortest ? `${answer} ${SHORTER_COUNTEREXAMPLE_NOTICE}` : answer
}

export const formatModelCheckProgress = (found: ModelCheckProgress | undefined): string =>
  found === undefined
    ? 'Searching for a counterexample…'
    : `Searching… Checked ${formatCountWithSeparators(found.states, 'state')}, up to ${formatCountWithSeparators(found.depth, 'event')} after this step`
