import type { Sentence } from '../../../engine/record/stepNote.ts'
import { isViolation } from '../../../engine/run/violations.ts'
import { raftProperties } from '../../../protocols/raft/properties.ts'
import type { RaftServerState } from '../../../protocols/raft/state.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { say } from '../../sentence.ts'
import type { FinishedRaftRun } from './history.ts'
import { formatRaftReadResult, nameRaftRequest } from './requests.ts'

const TWO_LEADERS = 'two leaders can win the same term'
const LOST_ENTRY = 'a committed entry can be lost'

/** For each rule: the effect of disabling it, what can then go wrong, and the invariants that it most directly breaks. */
const SAFETY_RULES: Readonly<Record<string, readonly [effect: string, risk: string, ...invariants: string[]]>> = {
  'commit.ownTerm': [
    'a leader may commit an entry from an older term by counting replicas',
    LOST_ENTRY,
    'LeaderCompleteness',
  ],
  'vote.complete': ['servers vote without comparing logs', LOST_ENTRY, 'LeaderCompleteness'],
  'vote.once': ['a server may vote twice in one term', TWO_LEADERS, 'ElectionSafety'],
  'restart.vote': ['a server does not store its vote on disk', TWO_LEADERS, 'ElectionSafety'],
  'append.match': [
    'followers accept entries without checking the previous entry',
    'logs can diverge',
    'LogMatching',
    'StateMachineSafety',
  ],
  'append.older': ['followers accept entries from the leader of an older term', LOST_ENTRY, 'StateMachineSafety'],
  'commit.once': [
    'servers apply a retried write a second time',
    'an old write can overwrite a newer value',
    'Linearizable',
  ],
  'serve.confirm': ['a replaced leader answers reads without asking a majority', 'a read can be stale', 'Linearizable'],
  'change.ownTerm': [
    'a leader may change the members before it commits in its own term',
    LOST_ENTRY,
    'LeaderCompleteness',
  ],
  direct: [
    'a direct membership change lets the old and the new members form separate majorities',
    TWO_LEADERS,
    'ElectionSafety',
  ],
}

/** Returns the safety rules that a scenario lacks and that its settings need. */
export function listRaftSafetyGaps({ scenario: { config, without = [], actions } }: FinishedRaftRun) {
  const isUnused: Record<string, boolean> = {
    'serve.confirm': !config.readIndex,
    'change.ownTerm': config.membership === 'joint',
  }
  const isDirect = config.membership === 'direct' && actions.some((action) => action.do === 'change')
  return [...without, ...(isDirect ? ['direct'] : [])].flatMap((rule) => {
    const [effect, risk = '', ...invariants] = SAFETY_RULES[rule] ?? []
    return effect === undefined || isUnused[rule] ? [] : { rule, effect, risk, invariants }
  })
}

interface RaftViolation {
  readonly step: number
  readonly title: string
  readonly event: Sentence
  readonly cause: string
}

/** Returns the first violation of a safety invariant. Two leaders in a term outweigh earlier violations. */
export function findRaftViolation(run: FinishedRaftRun): RaftViolation | undefined {
  const { recording, end } = run
  const { properties } = raftProperties
  const electionSafety = properties.findIndex(({ name }) => name === 'ElectionSafety')
  const hasTwoLeaders = isViolation(end.verdicts[electionSafety])
  for (const step of [0, ...recording.verdictChanges.map(({ index }) => index)]) {
    const { verdicts } = recording.frame(step)
    const position = properties.findIndex(({ kind }, i) => kind === 'always' && isViolation(verdicts[i]))
    const property = properties[position]
    if (property === undefined || (hasTwoLeaders && position !== electionSafety)) continue
    const gaps = listRaftSafetyGaps(run)
    const [gap, other] = gaps.filter(({ invariants }) => gaps.length === 1 || invariants.includes(property.name))
    const cause =
      gaps.length === 0
        ? 'the run starts with logs that Raft cannot produce'
        : gap && !other
          ? gap.effect
          : 'several safety rules are disabled'
    const event = describeViolation(run, step, property.name, (verdicts[position]?.where ?? []) as string[])
    return { step, title: `${property.label} is violated`, event, cause }
  }
  return undefined
}

function describeViolation({ recording }: FinishedRaftRun, step: number, name: string, where: string[]): Sentence {
  const servers = nodesInSentence(where)
  const term = (recording.stateAt(where[0] ?? '', step) as RaftServerState | undefined)?.currentTerm ?? 0
  const read = recording.operationRecords.find(({ returnedStep }) => returnedStep === step)
  if (name === 'ElectionSafety') return say`${servers} win the same term`
  if (name === 'LeaderCompleteness') return say`${servers} leads term ${term} but lacks a committed entry`
  if (name === 'LogMatching') return say`two logs share an entry but differ before it`
  if (name === 'StateMachineSafety') return say`servers apply different entries at the same index`
  if (name === 'LeaderAppendOnly') return say`leader ${servers} overwrites its own log`
  return read
    ? say`the ${nameRaftRequest(read)} returns the outdated value ${formatRaftReadResult(read)}`
    : say`no order of the requests explains the replies`
}
