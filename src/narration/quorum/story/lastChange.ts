// In "Build your own", the conclusion is about the user's last action.

import { isNodeUp } from '../../../engine/kernel/world.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import type { QuorumAction } from '../../../protocols/quorum/config.ts'
import { say } from '../../sentence.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import { findOutcomeValue, textReading } from '../../story/outcome.ts'
import { labelUserChange } from '../../story/tellStory.ts'
import { clientAtSentenceStart, clientInSentence, replicasInSentence } from '../phrases.ts'
import { inspectLatestKey, measureReplicasOfKeys } from './finalState.ts'
import type { FinishedQuorumRun, QuorumValue } from './finding.ts'
import { listQuorumRisks } from './risks.ts'

type Result = Omit<ValueExplanation, 'kind'>

/** Returns the values with the result of the last action first, as the only one that a conclusion may tell. */
export function focusOnLastQuorumAction(run: FinishedQuorumRun, values: readonly QuorumValue[]): QuorumValue[] {
  const { action, step } = run.changes.at(-1) ?? {}
  if (action === undefined || step?.action === undefined) return [...values]
  const request = step.action
  const ofRequest = values.find((value) => value.explain && value.request === request)
  // If the action has hit a request in progress, the result of that request says more.
  const hasHitRequest = run.recording.operationRecords.some(
    ({ returnedStep }) => returnedStep > step.index && Number.isFinite(returnedStep),
  )
  const explainChange = () => explainAction(run, action, [...listQuorumRisks(run), ...measureReplicasOfKeys(run)])
  // A failed request keeps its own value, because its sentence must name the faults that caused the failure.
  const result = ofRequest ? !ofRequest.isBad && resultOf(ofRequest) : !hasHitRequest && explainChange()
  const last: QuorumValue = {
    id: `lastAction:${run.idOfAction(request)}`,
    label: 'Your last action',
    // No earlier action can alter this reading, so none is blamed for the result of the last action.
    reading: textReading(labelUserChange({ action, step })),
    request,
    isDetail: true,
    ...(result && { explain: () => ({ kind: 'systemChanged', ...result }) }),
  }
  // The user has seen the earlier results one by one, so of the old failures only lost data comes back.
  const isTold = (value: QuorumValue) => value.request === request || value.about === 'data' || !(result || ofRequest)
  return [last, ...values.map((value) => (isTold(value) ? value : { ...value, explain: undefined }))]
}

function explainAction(
  run: FinishedQuorumRun,
  action: QuorumAction,
  state: readonly QuorumValue[],
): Result | undefined {
  const failing = state.find(({ id, isBad }) => isBad && id.startsWith('spare:'))
  const explainData = () => resultOf(findDataValue(run, state))
  switch (action.do) {
    case 'crash':
    case 'recover': {
      const { node } = action
      const isCrash = action.do === 'crash'
      if (!run.scenario.config.nodes.includes(String(node)))
        return isCrash
          ? after(`the crash of ${sentenceToText(clientInSentence(node))}`, CLIENT_CRASH)
          : { outcome: `${sentenceToText(clientAtSentenceStart(node))} can send requests again` }
      const result = resultOf(failing) ?? (isCrash ? explainRemainingQuorums(run, state) : explainData())
      return after(`the ${isCrash ? 'crash' : 'recovery'} of replica ${node}`, result)
    }
    case 'partition':
      return after('the network partition', resultOf(failing) ?? explainRemainingQuorums(run, state))
    case 'heal':
      return after('the partition heals', resultOf(failing) ?? explainData())
    case 'wipe':
      return after(`replica ${action.node} loses its disk`, explainData())
    case 'refuse':
      return {
        outcome: `Replica ${action.node} ${action.count ? 'will refuse the next write' : 'accepts writes again'}`,
      }
    case 'clockSkew': {
      const { node, ms } = action
      const error = ms === 0 ? 'correct' : `${Math.abs(ms)} ms ${ms > 0 ? 'ahead' : 'behind'}`
      return { outcome: `The clock of ${sentenceToText(clientInSentence(node))} is now ${error}` }
    }
    default:
      return undefined
  }
}

const CLIENT_CRASH: Result = { outcome: 'the replicas keep their values' }

const resultOf = (value: QuorumValue | undefined): Result | undefined => value?.explain?.([])

function after(event: string, result: Result | undefined): Result | undefined {
  const outcome = result?.outcome.replace(/^In the end, /, '').replace(/^./, (letter) => letter.toLowerCase())
  return result && { ...result, outcome: `After ${event}, ${outcome}` }
}

function findDataValue(run: FinishedQuorumRun, state: readonly QuorumValue[]): QuorumValue | undefined {
  const nextRead = findOutcomeValue(state, 'nextRead')
  return nextRead?.isBad ? nextRead : findOutcomeValue(state, `replicas:${inspectLatestKey(run).key}`)
}

/** Explains a fault after which every client still reaches a quorum. */
function explainRemainingQuorums(run: FinishedQuorumRun, state: readonly QuorumValue[]): Result | undefined {
  const { end } = run
  const { scheme, sloppy, unreachable, w, r } = run.scenario.config
  const outcome = 'reads and writes can still succeed'
  if (scheme === 'leader' || sloppy || unreachable === 'answerLocal' || end.networkPartition)
    return resultOf(state.find(({ id, explain }) => explain && id.startsWith('spare:'))) ?? { outcome }
  const live = inspectLatestKey(run).replicas.filter((name) => isNodeUp(end, name))
  const verb = live.length > 1 ? 'are' : 'is'
  return { outcome, detail: say`${replicasInSentence(live)} ${verb} enough for W = ${w} and R = ${r}` }
}
