import type { Sentence } from '../../../engine/record/stepNote.ts'
import { isViolation } from '../../../engine/run/violations.ts'
import { raftProperties } from '../../../protocols/raft/properties.ts'
import type { RaftServerState } from '../../../protocols/raft/state.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { say, wrongValueInSentence } from '../../sentence.ts'
import type { StoryStep } from '../../story/labStory.ts'
import type { FinishedRaftRun } from './history.ts'
import { formatRaftReadResult, nameRaftRequest } from './requests.ts'

/** The effect of each disabled rule, and the invariants that it most directly breaks. */
const DISABLED_RULES: Readonly<Record<string, readonly [effect: string, ...invariants: string[]]>> = {
  'commit.ownTerm': ['a leader may commit an entry from an older term by counting replicas', 'LeaderCompleteness'],
  'vote.complete': ['servers vote without comparing logs', 'LeaderCompleteness'],
  'vote.once': ['a server may vote twice in one term', 'ElectionSafety'],
  'restart.vote': ['a server forgets its vote when it restarts', 'ElectionSafety'],
  'append.match': ['followers accept entries without checking the previous entry', 'LogMatching', 'StateMachineSafety'],
  'append.older': ['followers accept entries from the leader of an older term', 'StateMachineSafety'],
  'commit.once': ['servers apply a retried write a second time', 'Linearizable'],
  'serve.confirm': ['a replaced leader answers reads without asking a majority', 'Linearizable'],
  'change.ownTerm': ['a leader may change the members before it commits in its own term', 'LeaderCompleteness'],
}

/**
 * Returns the first violation of a safety invariant as a key step. Two leaders in a term outweigh earlier violations.
 */
export function findRaftViolation(run: FinishedRaftRun): StoryStep | undefined {
  const { recording, scenario, end } = run
  const { properties } = raftProperties
  const electionSafety = properties.findIndex(({ name }) => name === 'ElectionSafety')
  const hasTwoLeaders = isViolation(end.verdicts[electionSafety])
  for (const step of [0, ...recording.verdictChanges.map(({ index }) => index)]) {
    const { verdicts } = recording.frame(step)
    const position = properties.findIndex(({ kind }, i) => kind === 'always' && isViolation(verdicts[i]))
    const property = properties[position]
    if (property === undefined || (hasTwoLeaders && position !== electionSafety)) continue
    const disabled = (scenario.without ?? []).flatMap((line) => (DISABLED_RULES[line] ? [DISABLED_RULES[line]] : []))
    const rules = disabled.filter((rule) => disabled.length === 1 || rule.includes(property.name))
    const isDirect =
      scenario.config.membership === 'direct' && scenario.actions.some((action) => action.do === 'change')
    let cause = 'the run starts with logs that Raft cannot produce'
    if (isDirect && property.name === 'ElectionSafety' && !rules[0]?.includes(property.name))
      cause = 'a direct membership change lets the old and the new members form separate majorities'
    else if (disabled.length > 0)
      cause = rules.length === 1 ? (rules[0]?.[0] as string) : 'several safety rules are disabled'
    else if (isDirect) cause = 'a direct membership change lets the old and the new members decide separately'
    const outcome = describeViolation(run, step, property.name, (verdicts[position]?.where ?? []) as string[])
    return {
      step,
      label: 'Violation',
      headline: say`${wrongValueInSentence(`${property.label} is violated`)}: ${outcome}, because ${cause}.`,
    }
  }
  return undefined
}

function describeViolation({ recording }: FinishedRaftRun, step: number, name: string, where: string[]): Sentence {
  const servers = nodesInSentence(where)
  const term = (recording.stateAt(where[0] ?? '', step) as RaftServerState | undefined)?.currentTerm ?? 0
  const read = recording.operationRecords.find(({ returnedStep }) => returnedStep === step)
  if (name === 'ElectionSafety') return say`${servers} win the same term`
  if (name === 'LeaderCompleteness') return say`${servers} leads term ${term} without a committed entry`
  if (name === 'LogMatching') return say`two logs share an entry but differ before it`
  if (name === 'StateMachineSafety') return say`servers apply different entries at the same index`
  if (name === 'LeaderAppendOnly') return say`leader ${servers} overwrites its own log`
  return read
    ? say`the ${nameRaftRequest(read)} returns the outdated value ${formatRaftReadResult(read)}`
    : say`no order of the requests explains the replies`
}
