import type { FrameworkShare } from '../../../protocols/mesos/allocator/modules.ts'
import { rankFrameworks } from '../../../protocols/mesos/master/allocation.ts'
import type { MesosMasterState } from '../../../protocols/mesos/state.ts'
import { type DisplayedStepDetails, findFieldChangeInDisplayedStep } from '../../../scene/frameFocus.ts'

/**
 * Returns the frameworks' ranking before the last step. It equals the current ranking if that step did not change the
 * master's allocation state.
 */
export function getPreviousFrameworkRanking(master: MesosMasterState, focus: DisplayedStepDetails): FrameworkShare[] {
  const changes = (field: string) =>
    master.masters
      .map((name) => findFieldChangeInDisplayedStep(focus, name, field))
      .find((found) => found !== undefined)
  const before = <K extends 'agents' | 'frameworks'>(field: K) =>
    (changes(field)?.before ?? master[field]) as MesosMasterState[K]
  return rankFrameworks({ ...master, agents: before('agents'), frameworks: before('frameworks') })
}
