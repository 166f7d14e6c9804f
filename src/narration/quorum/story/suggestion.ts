import { isNodeUp } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import type { ScenarioAction } from '../../../engine/scenario/scenario.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import { isPutRequest } from '../../../protocols/quorum/invariants/checkOperation.ts'
import type { SuggestedChange } from '../../story/labStory.ts'
import { areSameValue, findOutcomeValue } from '../../story/outcome.ts'
import { findUnfinishedQuorumWork } from '../stuckWork.ts'
import { inspectLatestKey } from './finalState.ts'
import type { FinishedQuorumRun } from './finding.ts'
import { listChangedQuorumFindings } from './findings.ts'
import { measureQuorumRequests, QUORUM_REQUEST_TERMS } from './requestValues.ts'
import { listQuorumRisks } from './risks.ts'

const RETRY_QUESTIONS: Readonly<Record<string, string>> = {
  put: 'Does the write get enough acknowledgments on a second attempt?',
  get: 'Which value does the read return on a second attempt?',
}

export function suggestQuorumChange(run: FinishedQuorumRun): SuggestedChange<QuorumConfig> | undefined {
  const { end, scenario } = run
  const { n, w, r, scheme, votes } = scenario.config
  const { key, replicas } = inspectLatestKey(run)
  const askLastRequest = (question: string, label: string, actions: readonly ScenarioAction[]) => {
    const { kind } = QUORUM_REQUEST_TERMS[actions.at(-1)?.do ?? ''] ?? {}
    return { question, label, actions, measure: `${kind}:${scenario.actions.length + actions.length - 1}` }
  }
  const risk = findUntestedRisk(run)
  if (risk) return askLastRequest(risk.question, risk.label, risk.actions)
  const { remedy } = findUnfinishedQuorumWork(end, scenario)[0] ?? {}
  if (remedy) {
    const question = RETRY_QUESTIONS[remedy.actions.at(-1)?.do ?? '']
    if (question) return askLastRequest(question, remedy.label, remedy.actions)
    return { question: 'Can all replicas still get the newest value?', measure: `replicas:${key}`, ...remedy }
  }
  const live = replicas.filter((name) => isNodeUp(end, name))
  const stale = measureQuorumRequests(run, true).find(({ isStale }) => isStale)
  if (scheme === 'quorum' && !votes && w + r <= n && stale) {
    const needed = n - w + 1
    const question =
      live.length < needed
        ? `W + R > N needs R ≥ ${needed}. Can ${stale.subject} get that many responses?`
        : `Does ${stale.subject} return the latest value if W + R > N?`
    return { question, label: `Set R = ${needed}`, measure: stale.id, config: { r: needed } }
  }
  const ofLiveClients = end.operations.filter(({ node }) => isNodeUp(end, node))
  const client = (ofLiveClients.findLast((one) => !isPutRequest(one)) ?? ofLiveClients.at(-1))?.node
  if (client === undefined) return undefined
  const read = { do: 'get', client, key }
  const node = live.find((name) => !areSeparatedByPartition(end.networkPartition, client, name))
  // The last change has not been tested by any request yet.
  if (
    node === undefined ||
    (run.changes.at(-1)?.step.index ?? 0) > (run.recording.operationRecords.at(-1)?.invokedStep ?? 0)
  )
    return askLastRequest('What does a new read return now?', 'Read again', [read])
  const actions = [{ do: 'crash', node }, read]
  return askLastRequest(`Does a read still succeed if ${node} crashes?`, `Crash ${node} and read`, actions)
}

/** Finds a failure that the user's changes have made possible, unless a request has already failed or followed them. */
function findUntestedRisk(run: FinishedQuorumRun) {
  const isTested = (run.changes.at(-1)?.action.do ?? '') in QUORUM_REQUEST_TERMS
  if (!run.original || isTested || listChangedQuorumFindings(run).some(({ isBad }) => isBad)) return undefined
  const old = listQuorumRisks(run.original)
  return listQuorumRisks(run).find((risk) => risk.demonstration && !areSameValue(risk, findOutcomeValue(old, risk.id)))
    ?.demonstration
}
