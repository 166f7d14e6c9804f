// The parts of a join's result that all DHTs share.
import type { Step } from '../../../engine/record/step.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import {
  chooseDhtLoss,
  type DhtCauses,
  type DhtStoryRules,
  type DhtValue,
  describeMissedDhtMessage,
  type FinishedDhtRun,
  findDhtLossToDraw,
  findLossesCausedBy,
} from './dhtRun.ts'
import { measureDhtDuration } from './durationValue.ts'

/** Explains why a node that has asked to join is not a member. */
export function explainFailedDhtJoin(
  run: FinishedDhtRun,
  rules: DhtStoryRules,
  join: Step,
  causes: DhtCauses,
): ValueExplanation {
  const loss = chooseDhtLoss(run, rules, findLossesCausedBy(run, join), causes)
  return {
    kind: 'joinFailed',
    outcome: `Node ${join.node} has not joined`,
    mechanisms: describeMissedDhtMessage(run, rules, loss, causes, rules.withoutRetry),
    lostMessage: findDhtLossToDraw(run, loss),
  }
}

/** Measures the time until a joining node considers itself a member. */
export function measureDhtJoinTime<State>(
  run: FinishedDhtRun,
  join: Step,
  isMember: (state: State) => boolean,
): DhtValue[] {
  const id = join.node as DhtId
  const end = run.recording
    .stateChangingSteps(id)
    .find(({ index, after }) => index > join.index && after && isMember(after as State))
  const names = { id: `joinTime:${id}`, label: `Join time of node ${id}`, subject: `The join request of node ${id}` }
  return measureDhtDuration(run, names, join, end)
}
