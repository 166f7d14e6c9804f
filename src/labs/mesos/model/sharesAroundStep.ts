import { index } from 'd3-array'
import { isNotUndefined } from '../../../engine/text/collections.ts'
import type { FrameworkShare } from '../../../protocols/mesos/allocator/modules.ts'
import { rankFrameworks } from '../../../protocols/mesos/master/allocation.ts'
import type { MesosMasterState } from '../../../protocols/mesos/state.ts'
import { type DisplayedStepDetails, findFieldChangeInCurrentStep } from '../../../scene/frameFocus.ts'

/** Returns the frameworks' shares by name, both now and before the displayed step. */
export function getSharesBeforeAndAfterStep(
  master: MesosMasterState,
  focus: DisplayedStepDetails,
): Record<'now' | 'before', ReadonlyMap<string, FrameworkShare>> {
  const changes = (field: string) =>
    master.masters.map((name) => findFieldChangeInCurrentStep(focus, name, field)).find(isNotUndefined)
  const before = <K extends 'agents' | 'frameworks'>(field: K) =>
    (changes(field)?.before ?? master[field]) as MesosMasterState[K]
  const sharesOf = (state: MesosMasterState) => index(rankFrameworks(state), ({ framework }) => framework)
  return {
    now: sharesOf(master),
    before: sharesOf({ ...master, agents: before('agents'), frameworks: before('frameworks') }),
  }
}
