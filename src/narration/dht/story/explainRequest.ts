import { isNodeCrashed, isNodeUp } from '../../../engine/kernel/world.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { formatHopCount, type toCheckedDhtLookup } from '../../../protocols/dht/lookupResults.ts'
import { say } from '../../sentence.ts'
import type { RunEvent, ValueExplanation } from '../../story/labStory.ts'
import { eventAt } from '../../story/storyParts.ts'
import { dhtNodeListInSentence, dhtNodeInSentence as node, fewDhtNodesInSentence as nodes } from '../sentences.ts'
import {
  chooseDhtLoss,
  type DhtCauses,
  type DhtStoryRules,
  describeMissedDhtMessage,
  type FinishedDhtRun,
  findDhtStepsCausedBy,
  findLossesCausedBy,
} from './dhtRun.ts'
import { type DhtTimeout, describeDhtTimeouts, listDecisiveDhtTimeouts, listDhtTimeouts } from './durationValue.ts'
import { mapDhtKeysToHolders } from './keyValues.ts'
import type { DhtRequest } from './requests.ts'

/** A longer path would not fit in a conclusion. */
const MAX_LISTED_HOPS = 8

interface RequestContext {
  readonly run: FinishedDhtRun
  readonly rules: DhtStoryRules
  readonly request: DhtRequest
  readonly result: ReturnType<typeof toCheckedDhtLookup>
  readonly causes: DhtCauses
}

/** Anything but an acknowledgment replaces a finished request's path in the figure. */
function findMoment({ run, rules, request }: RequestContext, step = request.endStep): ValueExplanation['moment'] {
  const isAck = ({ kind, input }: Step) => kind === 'message' && rules.formatMessage(input) === 'ack'
  return run.recording.steps.slice(step).every(isAck) ? undefined : { step, subject: `the ${request.name}` }
}

/** Explains the number of hops of an answered request. */
export function describeDhtPath(context: RequestContext): Pick<ValueExplanation, 'mechanisms' | 'moment'> {
  return { mechanisms: describeRoute(context), moment: findMoment(context) }
}

function describeRoute({ run, request, result, causes }: RequestContext): RunEvent[] {
  const visited = result.path.slice(1)
  const path =
    visited.length === 0
      ? say`${node(request.from)}, where it started, answers it`
      : say`its path leads ${visited.length === 1 ? 'directly ' : ''}from ${node(request.from)} to ${dhtNodeListInSentence(visited)}`
  return [
    ...describeDhtTimeouts(listDecisiveDhtTimeouts(run, request.endStep, causes), [' and took another route']),
    ...(visited.length > MAX_LISTED_HOPS ? [] : eventAt(request.endStep, path)),
  ]
}

function explainFailure(context: RequestContext, timeouts: readonly DhtTimeout[]): ValueExplanation {
  const { run, rules, request, causes } = context
  const { from, name, endStep, start, operation } = request
  const losses = findLossesCausedBy(run, start).filter(({ sentStep }) => sentStep <= endStep)
  const loss = chooseDhtLoss(run, rules, losses, causes)
  const report = (outcome: string, mechanisms: RunEvent[], step?: number): ValueExplanation => ({
    kind: 'requestFailed',
    outcome: `The ${name} ${outcome}`,
    mechanisms,
    moment: findMoment(context, step),
  })
  const departure = run.recording.steps
    .slice(start?.index, endStep)
    .find((step) => step.node === from && step.statusBefore === 'up' && step.statusAfter !== 'up')
  if (departure) {
    const gone = say`${node(from)} started the request and was gone before an answer arrived`
    return report('gets no answer', eventAt(departure.index, gone), departure.index)
  }
  const hasReturned = operation?.result !== undefined
  if (hasReturned && !run.recording.step(endStep)?.facts.some(isOverallTimeout))
    return report('fails', [...describeDhtTimeouts(timeouts), ...describeMissedDhtMessage(run, rules, loss, causes)])
  const missed = describeMissedDhtMessage(run, rules, loss, causes, rules.withoutRetry)
  return report('gets no answer', missed, hasReturned ? endStep : loss?.endStep)
}

/** Whether a request has ended at a replica of a key whose owner is down. */
function isAnsweredByReplica(
  { recording }: FinishedDhtRun,
  rules: DhtStoryRules,
  { key, endStep }: DhtRequest,
  owner: DhtId,
): boolean {
  const frame = recording.frame(endStep)
  const holders = mapDhtKeysToHolders(frame).get(key) ?? []
  const hadOwnedKey = (id: DhtId) => {
    const crash = recording.steps.slice(0, endStep).findLast(({ kind, node }) => kind === 'crash' && node === id)
    return crash && rules.findOwner(recording.frame(crash.index - 1), key) === id
  }
  return holders.includes(owner) && holders.some((id) => isNodeCrashed(frame, id) && hadOwnedKey(id))
}

export function explainDhtResult(context: RequestContext): ValueExplanation {
  const { run, rules, request, result, causes } = context
  const { key, from, name, endStep } = request
  const { owner, value, hops, path, ok } = result
  const timeouts = listDhtTimeouts(findDhtStepsCausedBy(run, request.start).filter(({ index }) => index <= endStep))
  if (owner === null || hops === null) return explainFailure(context, timeouts)
  const frame = run.recording.frame(endStep)
  const report = (kind: string, outcome: string, mechanisms?: RunEvent[], detail?: Sentence): ValueExplanation => ({
    kind,
    outcome,
    mechanisms,
    detail,
    moment: findMoment(context),
  })

  if (request.do === 'get' && value === null) {
    const holders = mapDhtKeysToHolders(frame).get(key) ?? []
    const location = holders.length === 0 ? ['no node stored that key'] : say`the value was on ${nodes(holders)}`
    return report(
      'valueMissing',
      `The ${name} finds no value at node ${owner}`,
      describeDhtTimeouts(timeouts),
      location,
    )
  }

  const responsible = rules.findOwner(frame, key)
  if (!ok && request.do !== 'get') {
    if (!isNodeUp(frame, owner))
      return report('wrongOwner', `The ${name} returns node ${owner}, which no longer owns the key`)
    const right = responsible === undefined || responsible === owner ? '' : ` instead of node ${responsible}`
    const unaware = say`${node(path.at(-2) ?? from)} took ${node(owner)} for the key’s owner`
    return report('wrongOwner', `The ${name} ends at node ${owner}${right}`, describeDhtTimeouts(timeouts), unaware)
  }

  // The figure shows the end of the run, where a node that has joined since may own the key.
  const newOwner = rules.findOwner(run.end, key) ?? owner
  const hasTakenKey = mapDhtKeysToHolders(run.end).get(key)?.includes(newOwner) ?? true
  if (request.do !== 'get' && newOwner !== owner && hasTakenKey && isNodeUp(run.end, owner)) {
    const now = say`${node(newOwner)} owns the key now`
    return report('requestAnswered', `The ${name} ended at the previous owner, node ${owner}`, [], now)
  }
  // The causes have altered the result, and perhaps not the hops.
  const cost = causes.length > 0 ? '' : ` in ${formatHopCount(hops)}`
  const answer = request.do === 'get' ? `returns ${value}` : `reaches node ${owner}`
  const route = causes.length > 0 ? describeDhtTimeouts(timeouts) : describeRoute(context)
  if (request.do === 'put' || !isAnsweredByReplica(run, rules, request, owner))
    return report('requestAnswered', `The ${name} ${answer}${cost}`, route)
  const found = request.do === 'get' ? `${answer} from` : 'reaches'
  return report(
    'requestAnswered',
    `The value survives: the ${name} ${found} the replica on node ${owner}${cost}`,
    route,
  )
}

const isOverallTimeout = ({ kind }: { kind: string }): boolean =>
  kind === 'operationTimedOut' || kind === 'answerTimedOut'
