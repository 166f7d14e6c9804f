// Tries a read and a write after a run, and finds how many more replicas may fail.
import { greatest } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { ascendingBy, withoutItems } from '../../../engine/text/collections.ts'
import { capitalize, formatCount } from '../../../engine/text/plural.ts'
import type { QuorumActionInput } from '../../../protocols/quorum/config.ts'
import { didOperationSucceed } from '../../../protocols/quorum/invariants/checkOperation.ts'
import { truncateQuorumLabel } from '../../../protocols/quorum/messages.ts'
import { countVotes } from '../../../protocols/quorum/votes.ts'
import { formatInsteadOf, formatOnlyIfLower } from '../../causes/findCauses.ts'
import { say } from '../../sentence.ts'
import type { Cause } from '../../story/labStory.ts'
import { countReading, textReading } from '../../story/outcome.ts'
import { clientInSentence, replicasInSentence } from '../phrases.ts'
import { inspectLatestKey, inspectWeakestKey } from './finalState.ts'
import type { FinishedQuorumRun } from './finding.ts'
import { prepareRequests, type QuorumRisk, recoverAll, tryRequest } from './newRequests.ts'

/** `spare` is -1 if the request fails already. */
type Tolerance = QuorumRisk & { readonly spare: number }

/** Each choice of crashed replicas costs a request. */
const MAX_CHOICES_OF_CRASHES = 5

/** Returns the tolerance of reads and of writes, the smaller first, or that of a failover. */
export function measureToleratedFailures(run: FinishedQuorumRun): Tolerance[] {
  const nouns = run.scenario.config.scheme === 'leader' ? (['failover'] as const) : (['read', 'write'] as const)
  return nouns.map((noun) => measureTolerance(run, noun)).sort(ascendingBy('spare'))
}

const listReachable = ({ end }: FinishedQuorumRun, from: string, names: readonly string[]): string[] =>
  names.filter((name) => isNodeUp(end, name) && !areSeparatedByPartition(end.networkPartition, from, name))

/** A request can need more than its quorum, such as a read that writes back, or a write that a replica refuses. */
function countSurvivedCrashes(
  succeedsWithout: (crashed: readonly string[]) => boolean,
  own: readonly string[],
  fallbacks: readonly string[],
  limit: number,
): number {
  const choices = own
    .slice(0, MAX_CHOICES_OF_CRASHES)
    .map((_, first) => [...own.slice(first), ...own.slice(0, first), ...fallbacks])
  let count = limit
  while (count > 0 && !choices.every((victims) => succeedsWithout(victims.slice(0, count)))) count--
  return count
}

/** Chooses the client, and the key of which that client reaches the fewest replicas. */
function prepareWeakestRequest(run: FinishedQuorumRun, noun: 'read' | 'write' | 'failover') {
  const { end, scenario } = run
  const { nodes } = scenario.config
  const { put, get } = prepareRequests(run)
  const client = noun === 'read' && end.addresses.includes(get.client) ? get.client : put.client
  // A failover is run by a replica, and a new client has no side yet. Both are placed on the largest side.
  const isPlaced = noun !== 'failover' && end.addresses.includes(client)
  const position = isPlaced ? client : (greatest(nodes, (name) => listReachable(run, name, nodes).length) ?? client)
  const prepared = prepareRequests(
    run,
    inspectWeakestKey(run, (name) => listReachable(run, position, [name]).length > 0),
  )
  const request = { ...(noun === 'read' ? prepared.get : prepared.put), client, ...(!isPlaced && { beside: position }) }
  return { ...prepared, request, position }
}

function measureTolerance(run: FinishedQuorumRun, noun: 'read' | 'write' | 'failover'): Tolerance {
  const { n, w, r, ackAfter, votes, sloppy, unreachable, nodes } = run.scenario.config
  const { key, replicas, written, request, position } = prepareWeakestRequest(run, noun)
  const isFailover = noun === 'failover'
  const reachable = listReachable(run, position, sloppy && !isFailover ? nodes : replicas)
  const isLocal = !isFailover && unreachable === 'answerLocal'
  const quorums = { read: r, write: w, failover: Math.max(n - Math.max(1, ackAfter), Math.min(ackAfter + 1, n)) }
  const size = isLocal ? 1 : quorums[noun]
  const surplus = countVotes(reachable, votes) - size
  const succeedsWithout = (crashed: readonly string[]) => {
    const tried = tryRequest(
      run,
      request,
      crashed.map((node) => ({ do: 'crash', node })),
    )
    return tried !== undefined && didOperationSucceed(tried)
  }
  const isFailing = isFailover ? surplus < 0 : !succeedsWithout([])
  const fallbacks = withoutItems(reachable, replicas)
  const limit = Math.max(0, surplus)
  const countSpare = () =>
    isFailover || votes
      ? limit
      : countSurvivedCrashes(succeedsWithout, withoutItems(reachable, fallbacks), fallbacks, limit)
  const spare = isFailing ? -1 : countSpare()

  const ofKey = key === inspectLatestKey(run).key ? '' : ` of key ${truncateQuorumLabel(key)}`
  const byClient = ` by ${sentenceToText(clientInSentence(request.client))}`
  const subject = isFailover ? `A failover${ofKey}` : `A new ${noun}${ofKey}${byClient}`
  const describeTolerance = (causes: readonly Cause<FinishedQuorumRun>[]) => {
    if (causes.some(({ without }) => without?.isBad)) return `${subject} would succeed`
    const failure = votes ? 'lost vote' : 'failure'
    const count = `${formatOnlyIfLower(spare, causes)}${formatCount(spare, failure)}${formatInsteadOf(causes)}`
    const requests = `${capitalize(noun)}s${ofKey}${run.end.networkPartition && !isFailover ? byClient : ''}`
    return `${requests} now tolerate ${spare === 0 ? `no further ${failure}` : count}`
  }
  const need = `${isLocal || isFailover ? '' : noun === 'read' ? 'R = ' : 'W = '}${formatCount(size, votes ? 'vote' : 'replica')}`
  const names =
    reachable.length === 0 ? 'no replica' : say`${surplus < 0 ? 'only ' : ''}${replicasInSentence(reachable)}`
  const reach = isFailover
    ? say`${names} ${reachable.length > 1 ? 'are' : 'is'} reachable`
    : say`the client can reach ${names}`
  const node = isFailing ? undefined : reachable.findLast((name) => countVotes([name], votes) > spare)
  const crash: QuorumActionInput[] = node === undefined ? [] : [{ do: 'crash', node }]
  const demonstration = {
    question: `Does a ${noun} still succeed${isFailing ? '' : ` if ${node} crashes`}?`,
    label: isFailing ? `Try a ${noun}` : `Crash ${node} and ${noun}`,
    actions: [...recoverAll(run).filter((action) => action.node === request.client), ...crash, request],
  }
  return {
    spare,
    id: `spare:${noun}`,
    label: `${votes ? 'Lost votes' : 'Failures'} that a ${noun} still tolerates`,
    reading: isFailing ? textReading(`None: a ${noun} fails`) : countReading(spare),
    isBad: isFailing,
    about: noun === 'read' && written ? 'data' : undefined,
    explain: (causes) => ({
      kind: spare > 0 ? 'spareReplicas' : 'noSpare',
      redundantAfter: `${noun}Fails`,
      outcome: isFailing ? `${subject} would fail` : describeTolerance(causes),
      detail: spare === Math.max(-1, surplus) ? say`a ${noun} needs ${need}, and ${reach}` : undefined,
    }),
    demonstration: isFailover || (!isFailing && node === undefined) ? undefined : demonstration,
  }
}
