// Finds what can go wrong after a run, although the run itself may not have shown it.

import { isNodeUp } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import { withoutItems } from '../../../engine/text/collections.ts'
import { formatCount, LIST_WITHOUT_SERIAL_COMMA } from '../../../engine/text/plural.ts'
import { findRaftLeader, latestMembershipKnownToServer } from '../../../protocols/raft/cluster.ts'
import type { RaftActionInput, RaftConfig } from '../../../protocols/raft/config.ts'
import { joinSentences, say } from '../../sentence.ts'
import type { SuggestedChange } from '../../story/labStory.ts'
import { type RunFinding, stepOfFirstChange } from '../../story/storyParts.ts'
import { serversAre } from './elections.ts'
import { type FinishedRaftRun, findRaftEvents } from './history.ts'
import { listRaftSafetyGaps } from './violations.ts'

const NUMBERS = ['one', 'two', 'three', 'four', 'five']

interface RaftRisk extends RunFinding {
  /** The guarantee that holds without this risk. */
  readonly otherwise?: string
  /** A change after which the failure happens. */
  readonly demonstration?: SuggestedChange<RaftConfig> | undefined
}

/** Describes the members as the leader sees them at the end. Returns undefined without a leader or during a change. */
function inspectMembers({ end, scenario }: FinishedRaftRun) {
  const [leader, state] = findRaftLeader(end) ?? []
  if (leader === undefined || state === undefined) return undefined
  const { members, old } = latestMembershipKnownToServer(end, state)
  const down = members.filter((name) => !isNodeUp(end, name))
  const separated = withoutItems(members, down).filter((name) =>
    areSeparatedByPartition(end.networkPartition, leader, name),
  )
  const majority = Math.floor(members.length / 2) + 1
  const spare = members.length - down.length - separated.length - majority
  const clients = scenario.config.clients.filter((name) => isNodeUp(end, name))
  return old ? undefined : { leader, members, down, separated, majority, spare, clients, isHeld: state.isHeld }
}

type Cluster = NonNullable<ReturnType<typeof inspectMembers>>

/** Returns the risks at the end of a run, the most serious first. */
export function listRaftRisks(run: FinishedRaftRun): RaftRisk[] {
  const cluster = inspectMembers(run)
  const gaps = listRaftSafetyGaps(run).map(({ rule, effect, risk }): RaftRisk => {
    const actions = cluster && planViolation(run, cluster, rule)
    const question = 'Which order of events needs the missing rule?'
    return {
      kind: rule,
      outcome: risk,
      cause: [effect],
      otherwise: 'this risk to safety does not exist',
      demonstration: actions && { question, label: 'Show a violation', actions },
    }
  })
  return cluster ? [...gaps, describeFaultTolerance(cluster)] : gaps
}

/** Returns a guarantee that the original run has and this run has lost. After a failover, the election is the news. */
export function findNewRaftRisk(run: FinishedRaftRun): RaftRisk | undefined {
  const { original, changes } = run
  if (original === undefined) return undefined
  const [now, before] = [inspectMembers(run), inspectMembers(original)]
  const hasFailover =
    changes.some(
      ({ step: { kind, node, index } }) =>
        kind === 'crash' && run.recording.stateAt(node ?? '', index)?.role === 'leader',
    ) ||
    (changes.length > 0 && findRaftEvents(run, 'stepDown').some(({ index }) => index > stepOfFirstChange(run)))
  const isWeaker =
    now && before && now.spare < before.spare && (now.spare === 0 || now.members.length < before.members.length)
  const old = listRaftSafetyGaps(original)
  return listRaftRisks(run).find(({ kind }) =>
    kind === 'faultTolerance' ? isWeaker && !hasFailover : old.every(({ rule }) => rule !== kind),
  )
}

function describeFaultTolerance({ leader, members, down, separated, majority, spare, clients }: Cluster): RaftRisk {
  const victims = [...withoutItems(members, [leader, ...down, ...separated]), leader].slice(0, spare + 1)
  const crashes = `${NUMBERS[spare]} ${down.length + separated.length === 0 ? '' : 'more '}${spare === 0 ? 'crash' : 'crashes'}`
  return {
    kind: 'faultTolerance',
    outcome: `${crashes} would stop all commits`,
    cause: joinSentences([
      ...(down.length > 0 ? [say`${serversAre(down)} down`] : []),
      ...(separated.length > 0 ? [say`${serversAre(separated)} behind the partition`] : []),
      say`a majority needs ${majority} of ${formatCount(members.length, 'server')}`,
    ]),
    demonstration: {
      question: `Can the cluster still commit a write after ${crashes}?`,
      label: `Crash ${LIST_WITHOUT_SERIAL_COMMA.format(victims)}`,
      actions: [
        ...victims.map((node) => ({ do: 'crash', node })),
        ...clients.slice(0, 1).map((client) => ({ do: 'put', client, key: 'z', value: '1' })),
      ],
    },
  }
}

/** Returns actions that violate safety without a rule, or undefined if no short sequence does that from this state. */
function planViolation(
  { end, scenario }: FinishedRaftRun,
  cluster: Cluster,
  rule: string,
): RaftActionInput[] | undefined {
  const { leader, members, down, spare, clients, isHeld } = cluster
  const [first, second] = withoutItems(members, [leader, ...down])
  const [client, otherClient] = clients
  if (!first || !second || spare < 1 || !client || end.networkPartition || isHeld || scenario.config.preVote)
    return undefined
  const isolate = (...nodes: string[]): RaftActionInput => ({
    do: 'partition',
    groups: [nodes, withoutItems(end.addresses.map(String), nodes)],
  })
  const timeout = (node: string): RaftActionInput => ({ do: 'timeout', node })
  const put = { do: 'put', client, key: 'z', value: '1' } as const
  const restarts = withoutItems(members, [first, second, ...down]).flatMap((node): RaftActionInput[] => [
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
