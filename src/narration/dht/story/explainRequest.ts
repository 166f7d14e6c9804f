import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { formatHopCount, type toCheckedDhtLookup } from '../../../protocols/dht/lookupResults.ts'
import { say } from '../../sentence.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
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
import { describeDhtTimeouts, listDecisiveDhtTimeouts, listDhtTimeouts } from './durationValue.ts'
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
export function describeDhtPath(context: RequestContext): Pick<ValueExplanation, 'mechanism' | 'moment'> {
  return { mechanism: describeRoute(context, MAX_LISTED_HOPS), moment: findMoment(context) }
}

function describeRoute(
  { run, rules, request, result, causes }: RequestContext,
  maxListedHops: number,
): Sentence | undefined {
  const timeouts = describeDhtTimeouts(listDecisiveDhtTimeouts(run, request.endStep, causes))
  if (timeouts) return say`${timeouts} and took another route`
  const visited = result.path.slice(1)
  if (visited.length === 0) {
    const isOwner = rules.findOwner(run.recording.frame(request.endStep), request.key) === request.from
    return say`${node(request.from)}, where it started, ${isOwner ? 'is itself responsible for that key' : 'can answer it itself'}`
  }
  if (visited.length > maxListedHops) return causes.length === 0 ? [rules.describeRouting(request.routing)] : undefined
  return say`its path leads ${visited.length === 1 ? 'directly ' : ''}from ${node(request.from)} to ${dhtNodeListInSentence(visited)}`
}

export function explainDhtResult(context: RequestContext): ValueExplanation {
  const { run, rules, request, result, causes } = context
  const { key, from, name, endStep } = request
  const { owner, value, hops, path, ok } = result
  const frame = run.recording.frame(endStep)
  const losses = findLossesCausedBy(run, request.start).filter(({ sentStep }) => sentStep <= endStep)
  const loss = chooseDhtLoss(run, rules, losses, causes)
  const missed = loss && describeMissedDhtMessage(run, rules, loss, causes)
  const steps = findDhtStepsCausedBy(run, request.start).filter(({ index }) => index <= endStep)
  const timeouts = describeDhtTimeouts(listDhtTimeouts(steps))
  const report = (kind: string, outcome: string, mechanism?: Sentence, step?: number): ValueExplanation => ({
    kind,
    outcome: `The ${name} ${outcome}`,
    mechanism,
    moment: findMoment(context, step),
  })

  if (owner === null || hops === null) {
    const hasReturned = request.operation?.result !== undefined
    const departure = run.recording.steps
      .slice(request.start?.index, endStep)
      .find((step) => step.node === from && step.statusBefore === 'up' && step.statusAfter !== 'up')
    if (departure)
      return report(
        'requestFailed',
        'gets no answer',
        say`${node(from)} started the request and was gone before an answer arrived`,
        departure.index,
      )
    const isReported = hasReturned && !frame.last?.facts.some(isOverallTimeout)
    if (isReported)
      return report('requestFailed', 'fails', timeouts ? say`${timeouts}, and no other route was left` : missed)
    const sequel = rules.withoutRetry ? `, and ${rules.withoutRetry}` : ''
    return report(
      'requestFailed',
      'gets no answer',
      missed && say`${missed}${sequel}`,
      hasReturned ? endStep : loss?.endStep,
    )
  }

  const holders = mapDhtKeysToHolders(frame).get(key) ?? []
  const liveHolders = holders.filter((id) => isNodeUp(frame, id))
  if (request.do === 'get' && value === null) {
    if (holders.length === 0) return report('valueMissing', 'finds no value', ['no node stored that key'])
    const mechanism =
      liveHolders.length === 0
        ? say`only ${nodes(holders)} stored that key`
        : timeouts
          ? say`${timeouts}, so the read ended at ${node(owner)}`
          : say`the read ended at ${node(owner)}, but the value is on ${nodes(liveHolders)}`
    return report('valueMissing', 'finds no value', mechanism)
  }

  const responsible = rules.findOwner(frame, key)
  if (!ok && request.do !== 'get') {
    if (!isNodeUp(frame, owner)) return report('wrongOwner', `returns node ${owner}, which no longer owns the key`)
    const right = responsible === undefined || responsible === owner ? '' : ` instead of node ${responsible}`
    const unaware = say`${node(path.at(-2) ?? from)} took ${node(owner)} for the key’s owner`
    return report('wrongOwner', `ends at node ${owner}${right}`, timeouts ?? unaware)
  }

  const outcome = request.do === 'get' ? `returns ${value}` : `reaches node ${owner}`
  // The figure shows the end of the run, where a node that has joined since may own the key.
  const newOwner = rules.findOwner(run.end, key) ?? owner
  const hasTakenKey = mapDhtKeysToHolders(run.end).get(key)?.includes(newOwner) ?? true
  if (request.do !== 'get' && newOwner !== owner && hasTakenKey && isNodeUp(run.end, owner)) {
    const mechanism =
      responsible === newOwner
        ? say`${node(path.at(-2) ?? from)} did not yet treat ${node(newOwner)} as the key’s owner`
        : say`${node(newOwner)} became responsible for the key only later`
    return report('requestAnswered', `ended at the previous owner, node ${owner}`, mechanism)
  }
  // The causes have altered the result, and perhaps not the hops.
  if (causes.length > 0) {
    const hasOtherOwner = request.do !== 'get' && causes.every(({ without }) => without && !without.isBad)
    return report(
      'requestAnswered',
      outcome,
      hasOtherOwner ? say`${node(owner)} is now responsible for the key` : undefined,
    )
  }
  const mechanism =
    request.do === 'get' && liveHolders.length < holders.length && liveHolders.includes(owner)
      ? say`${node(owner)} has a replica of the key`
      : describeRoute(context, 1)
  return report('requestAnswered', `${outcome} in ${formatHopCount(hops)}`, mechanism)
}

const isOverallTimeout = ({ kind }: { kind: string }): boolean =>
  kind === 'operationTimedOut' || kind === 'answerTimedOut'
