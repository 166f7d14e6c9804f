import type { Sentence } from '../../engine/record/stepNote.ts'
import { changedValueInSentence, joinSentences, say } from '../sentence.ts'
import { hasEditedCode } from '../story/editDescription.ts'
import type { AnyProtocol } from '../story/labStory.ts'
import type { OutcomeDifference, TestedRun } from './experiment.ts'
import { isSubstantial } from './findCauses.ts'
import { hasChangedWorkload } from './listRunChanges.ts'

const MAX_NAMED_CHANGES = 2

const isTime = ({ value, without }: OutcomeDifference): boolean =>
  value?.reading.type === 'time' && without?.reading.type === 'time'

/**
 * Says what is left to say about changes that have altered no value with words of its own. Returns undefined if they were
 * not tested, if they have caused a failure, or if the run has other input or code, which the outcome does not compare.
 */
export function describeNoEffect(protocol: AnyProtocol, { run, withoutUser }: TestedRun): Sentence | undefined {
  const { scenario, originalScenario } = run
  if (!withoutUser || !originalScenario) return undefined
  if (hasEditedCode(protocol, scenario, originalScenario) || hasChangedWorkload(protocol, run)) return undefined
  const { changes, differences } = withoutUser
  if (differences.some(({ id, value, without }) => value?.isBad && !without?.isBad && !id.startsWith('invariant:')))
    return undefined
  const names =
    changes.length > MAX_NAMED_CHANGES
      ? [`your ${changes.length} changes together`]
      : joinSentences(changes.map(({ name, shortName }) => (changes.length > 1 ? [shortName] : name)))
  const state = (predicate: string) =>
    say`${names} ${changedValueInSentence(`${changes.length > 1 ? 'alter' : 'alters'} ${predicate}`)}`
  if (differences.length === 0) return say`${state('no value')} in the table.`
  const other = differences.find((difference) => !isTime(difference))
  if (other)
    return say`${state('only details')}, such as the ${other.label.replace(/^./, (letter) => letter.toLowerCase())}.`
  return say`${state('only times')}${differences.some(isSubstantial) ? '' : ', by less than 5%'}.`
}
