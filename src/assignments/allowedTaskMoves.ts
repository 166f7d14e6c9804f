import type { LectureTask } from '../engine/lecture/lectureKeyStep.ts'
import { withChallengeDefaults } from '../engine/lecture/task.ts'
import type { AllowedChallengeAction, Scenario } from '../engine/scenario/scenario.ts'
import { distinctItems } from '../engine/text/collections.ts'
import { FAULT_ACTIONS } from '../narration/causes/faultActions.ts'

/** A student may need several tries at a request, such as a lookup, and further requests make no goal trivial. */
const MAX_REQUESTS_PER_KIND = 20

/**
 * Lists the moves that a task of an assignment allows. If the scenario does not list them, the student may use the
 * kinds of actions in the sample solution, but cause no more faults than the solution does.
 */
export function listAllowedTaskMoves(task: LectureTask, scenario: Scenario): AllowedChallengeAction[] {
  const listed = task.allowed ?? scenario.allowed
  if (listed) return [...listed]
  const { actions = [] } = withChallengeDefaults(task, scenario).solution ?? {}
  const verbs = actions.map((action) => String(action.do))
  return distinctItems(verbs).map((verb) => {
    const times = verbs.filter((other) => other === verb).length
    return { do: verb, times: FAULT_ACTIONS.has(verb) ? times : Math.max(times, MAX_REQUESTS_PER_KIND) }
  })
}

/** One move on the node "all" would do the work of many moves, so only the sample solution can permit it. */
export const mayTargetAllNodes = ({ may_target_all, solution }: LectureTask): boolean =>
  may_target_all ?? solution?.actions?.some(({ node }) => node === 'all') === true
