import { withoutItems } from '../../engine/text/collections.ts'
import {
  createPartialWriteScript,
  type QuorumScriptResult,
  type QuorumScriptStep,
  replaceQuorumKeyStepHeadlines,
  runQuorumScript,
} from '../../experiments/quorum/requestRun.ts'
import {
  countToleratedReplicaFailures,
  findQuorumWithFewestVotes,
  type RequiredQuorumOverlaps,
  worstCaseReplicaFailureOrder,
} from '../../experiments/quorum/voting.ts'
import type { QuorumSystem } from './quorumSystem.ts'

/**
 * Tries the worst case for the chosen W and R: a write reaches only a write quorum, and a read prefers the other
 * replicas. If the rule also requires W > N/2, a second write then tries to succeed on those other replicas alone.
 */
export function simulateWorstCaseQuorumOverlap(system: QuorumSystem, rule: RequiredQuorumOverlaps): QuorumScriptResult {
  const { nodes, voteCounts, w, r } = system
  const writeQuorum = findQuorumWithFewestVotes(voteCounts, w).map((i) => nodes[i] as string)
  const others = withoutItems(nodes, writeQuorum)
  const candidates = [...others, ...writeQuorum.toReversed()]
  const run = runQuorumScript(`The worst case for W = ${w} and R = ${r}`, system, [
    { do: 'put', value: 'v1', level: 'ALL' },
    ...createPartialWriteScript(writeQuorum, nodes, 'v2'),
    { do: 'get', from: system.votes ? candidates : candidates.slice(0, r) },
    ...(rule === 'both' ? createPartialWriteScript(others, nodes, 'v3') : []),
  ])
  const secondWrite = run.outcomes[3]
  if (secondWrite === undefined) return run
  const claim = secondWrite.isOk
    ? 'The write of v3 succeeds without any replica that has v2, so *two write quorums need not overlap*.'
    : 'The replicas without v2 cannot form a quorum for the write of v3, so *two write quorums always overlap*.'
  return replaceQuorumKeyStepHeadlines(run, new Map([[secondWrite.at, claim]]))
}

/**
 * Crashes one replica after another. Tries a write just before and just after the write quorum is lost, and does the
 * same for reads.
 */
export function simulateCrashesUntilNoQuorum(system: QuorumSystem): QuorumScriptResult {
  const { nodes, voteCounts, w, r } = system
  const order = worstCaseReplicaFailureOrder(voteCounts).map((i) => nodes[i] as string)
  const writeLimit = countToleratedReplicaFailures(voteCounts, w)
  const readLimit = countToleratedReplicaFailures(voteCounts, r)
  const entries: QuorumScriptStep[] = [{ do: 'put', value: 'v1' }]
  for (let down = 0; down <= Math.max(writeLimit, readLimit) + 1; down++) {
    if (down > 0) entries.push({ do: 'crash', nodes: order.slice(down - 1, down) })
    if (down === readLimit || down === readLimit + 1) entries.push({ do: 'get' })
    if (down > 0 && (down === writeLimit || down === writeLimit + 1))
      entries.push({ do: 'put', value: `v${entries.filter((entry) => entry.do === 'put').length + 1}` })
  }
  return runQuorumScript(`Failures with W = ${w} and R = ${r}`, system, entries)
}
