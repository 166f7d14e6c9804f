// Finds what can go wrong after a run, although the run itself may not have shown it.

import { isNodeUp } from '../../../engine/kernel/world.ts'
import { withoutItems } from '../../../engine/text/collections.ts'
import { formatCount, LIST_WITHOUT_SERIAL_COMMA } from '../../../engine/text/plural.ts'
import { findRaftLeader, latestMembershipKnownToServer } from '../../../protocols/raft/cluster.ts'
import type { RaftActionInput, RaftConfig } from '../../../protocols/raft/config.ts'
import { formatInsteadOf, formatOnlyIfLower } from '../../causes/findCauses.ts'
import type { SuggestedChange } from '../../story/labStory.ts'
import { countReading } from '../../story/outcome.ts'
import { describeRaftReach } from './elections.ts'
import { type FinishedRaftRun, listVotersReachedBy, type RaftValue } from './history.ts'
import { listRaftSafetyGaps } from './violations.ts'

/** Describes the members as the leader sees them at the end. Returns undefined without a leader or during a change. */
function inspectMembers({ end, scenario }: FinishedRaftRun) {
  const found = findRaftLeader(end)
  if (found === undefined) return undefined
  const [leader, state] = found
  const { members, old } = latestMembershipKnownToServer(end, state)
  const reached = listVotersReachedBy(end, found)
  const spare = reached.length - Math.floor(members.length / 2) - 1
  const clients = scenario.config.clients.filter((name) => isNodeUp(end, name))
  return old ? undefined : { leader, state, members, reached, spare, clients }
}

type Cluster = NonNullable<ReturnType<typeof inspectMembers>>

export function measureRaftFaultTolerance(run: FinishedRaftRun): RaftValue | undefined {
  const cluster = inspectMembers(run)
  if (cluster === undefined) return undefined
  const { leader, state, members, reached, spare } = cluster
  const more = reached.length < members.length ? 'more ' : ''
  return {
    id: 'faultTolerance',
    label: 'Crashes still tolerated',
    reading: countReading(spare),
    evidence: withoutItems(members, reached),
    explain: (causes) => ({
      kind: 'faultTolerance',
      outcome:
        spare === 0
          ? `Leader ${leader} has a majority, but one ${more}crash would stop all commits`
          : `Leader ${leader} has a majority and can tolerate ${formatOnlyIfLower(spare, causes)}${spare} ${more}${spare === 1 ? 'crash' : 'crashes'}${formatInsteadOf(causes)}`,
      detail: describeRaftReach(run, [leader, state]),
    }),
  }
}

/** If the user has given up a guarantee of the original run, returns a change after which the failure happens. */
export function suggestRaftFailure(run: FinishedRaftRun): SuggestedChange<RaftConfig> | undefined {
  const { original } = run
  const now = inspectMembers(run)
  if (original === undefined || now === undefined) return undefined
  const oldGaps = listRaftSafetyGaps(original)
  const gap = listRaftSafetyGaps(run).find(({ rule }) => oldGaps.every((old) => old.rule !== rule))
  const actions = gap && planViolation(run, now, gap.rule)
  if (actions)
    return {
      question: 'Which order of events needs the missing rule?',
      label: 'Show a violation',
      measure: 'safety',
      actions,
    }
  const before = inspectMembers(original)
  const { leader, members, reached, spare, clients } = now
  // After a failover, the election is the news.
  if (before?.leader !== leader || spare >= before.spare) return undefined
  if (spare > 0 && members.length >= before.members.length) return undefined
  const victims = [...withoutItems(reached, [leader]), leader].slice(0, spare + 1)
  return {
    question: `Can the cluster still commit a write after it loses ${formatCount(victims.length, 'more server')}?`,
    label: `Crash ${LIST_WITHOUT_SERIAL_COMMA.format(victims)}`,
    measure: 'leader',
    actions: [
      ...victims.map((node) => ({ do: 'crash', node })),
      ...clients.slice(0, 1).map((client) => ({ do: 'put', client, key: 'z', value: '1' })),
    ],
  }
}

/** Returns actions that violate safety without a rule, or undefined if no short sequence does that from this state. */
function planViolation(
  { end, scenario }: FinishedRaftRun,
  cluster: Cluster,
  rule: string,
): RaftActionInput[] | undefined {
  const { leader, state, reached, spare, clients } = cluster
  const [first, second] = withoutItems(reached, [leader])
  const [client, otherClient] = clients
  if (!first || !second || spare < 1 || !client || end.networkPartition || state.isHeld || scenario.config.preVote)
    return undefined
  const isolate = (...nodes: string[]): RaftActionInput => ({
    do: 'partition',
    groups: [nodes, withoutItems(end.addresses.map(String), nodes)],
  })
  const timeout = (node: string): RaftActionInput => ({ do: 'timeout', node })
  const put = { do: 'put', client, key: 'z', value: '1' } as const
  const restarts = withoutItems(reached, [first, second]).flatMap((node): RaftActionInput[] => [
    { do: 'crash', node },
    { do: 'recover', node },
  ])
  const voteTwice = (between: RaftActionInput[]): RaftActionInput[] => [
    { do: 'hold' },
    isolate(second),
    timeout(first),
    isolate(first),
    ...between,
    timeout(second),
  ]
  const plans: Record<string, RaftActionInput[] | undefined> = {
    'vote.once': voteTwice([]),
    'restart.vote': voteTwice(restarts),
    'vote.complete': [isolate(first), { ...put, via: leader }, { do: 'heal' }, timeout(first)],
    'serve.confirm': otherClient
      ? [
          isolate(leader, otherClient),
          timeout(first),
          { ...put, via: first },
          { do: 'get', client: otherClient, key: 'z', via: leader },
        ]
      : undefined,
  }
  return plans[rule]
}
