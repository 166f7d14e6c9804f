import { isNodeUp } from '../../../engine/kernel/world.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import {
  findRaftLeader,
  hasLiveRaftNodeWithFrozenTimers,
  raftServersOf,
  serversConnectedToMajority,
} from '../../../protocols/raft/cluster.ts'
import type { RaftConfig } from '../../../protocols/raft/config.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import { nodeNounPhrase } from '../../stepSentence.ts'
import type { LabStory, SuggestedChange } from '../../story/labStory.ts'
import type { FinishedRaftRun } from './history.ts'
import { chooseRaftKeySteps } from './keySteps.ts'
import { measureRaftOutcome } from './outcome.ts'
import { measureRaftRequests } from './requests.ts'
import { suggestRaftFailure } from './risks.ts'
import { findRaftViolation } from './violations.ts'

export const raftStory: LabStory<FinishedRaftRun> = {
  keySteps: chooseRaftKeySteps,
  outcome: measureRaftOutcome,
  nameNode: (node, world) =>
    fieldsOf(world.state(node)).role === 'client' && String(node).length === 1
      ? say`client ${nodeInSentence(node)}`
      : nodeNounPhrase(node),
  suggest,
  secondsUntilConsequence,
}

function suggest(run: FinishedRaftRun): SuggestedChange<RaftConfig> {
  const { end, scenario } = run
  const demonstration = !findRaftViolation(run) && suggestRaftFailure(run)
  if (demonstration) return demonstration
  const leader = findRaftLeader(end)
  const down = scenario.config.servers.find((name) => !isNodeUp(end, name))
  const { spread_ms, timeout_ms } = scenario.config
  if (
    !leader &&
    spread_ms === 0 &&
    serversConnectedToMajority(end).filter(([, s]) => s.role === 'candidate').length > 1 &&
    !hasLiveRaftNodeWithFrozenTimers(end)
  )
    return {
      question: 'Do random timeouts end the split votes?',
      label: 'Randomize the timeouts',
      measure: 'leader',
      config: { spread_ms: Math.ceil(Math.min(timeout_ms, 1000) / 2) },
    }
  if (hasLiveRaftNodeWithFrozenTimers(end)) {
    const open = measureRaftRequests(run).unanswered.find(
      ({ isBad, evidence }) => !isBad && evidence?.every((client) => isNodeUp(end, client)),
    )
    return {
      question: `${open ? `Does client ${open.evidence?.[0]} get a reply` : 'Which server leads'} once the timers run?`,
      label: 'Unfreeze timers',
      measure: open?.id ?? 'leader',
      actions: [{ do: 'release' }],
    }
  }
  if (end.networkPartition)
    return {
      question: 'Which server leads after the partition heals?',
      label: 'Heal the network',
      measure: 'leader',
      actions: [{ do: 'heal' }],
    }
  if (down !== undefined)
    return {
      question: leader
        ? `Does server ${down} get every committed entry when it recovers?`
        : `Is a leader elected if server ${down} recovers?`,
      label: `Recover ${down}`,
      measure: leader ? `log:${down}` : 'leader',
      actions: [{ do: 'recover', node: down }],
    }
  if (leader === undefined)
    return {
      question: 'Do longer, random timeouts let a candidate win?',
      label: 'Use longer timeouts',
      measure: 'leader',
      config: { timeout_ms: 1000, spread_ms: 1000 },
    }
  return {
    question: `Which server takes over if leader ${leader[0]} crashes?`,
    label: `Crash ${leader[0]}`,
    measure: 'leader',
    actions: [{ do: 'crash', node: leader[0] }],
  }
}

/** A run stops as soon as no election can succeed, which hides the servers that try in vain. */
function secondsUntilConsequence({ end, recording, scenario, changes }: FinishedRaftRun): number | undefined {
  if (hasLiveRaftNodeWithFrozenTimers(end) || scenario.actions.at(-1)?.do === 'advance') return undefined
  const canCauseTimeout = changes.some(({ action }) => ['partition', 'drop', 'delay'].includes(action.do))
  if (findRaftLeader(end) && !canCauseTimeout) return undefined
  if (raftServersOf(end).every(([name]) => !isNodeUp(end, name))) return undefined
  const longestTimeout_ms = scenario.config.timeout_ms + scenario.config.spread_ms
  const lastAction = recording.steps.findLast(({ action }) => action !== undefined)
  const waited_ms = (end.now_us - (lastAction?.time_us ?? 0)) / 1000
  return waited_ms < longestTimeout_ms ? Math.ceil(longestTimeout_ms / 100 + 1) / 10 : undefined
}
