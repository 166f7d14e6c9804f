// Finds what can go wrong after a run, although none of its requests may have shown it.

import { greatest } from 'd3-array'
import { isNodeUp, type UserOperation } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { ascendingBy, withoutItem, withoutItems } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { capitalize, formatCount } from '../../../engine/text/plural.ts'
import type { QuorumActionInput, QuorumConfig } from '../../../protocols/quorum/config.ts'
import {
  didOperationSucceed,
  isPutRequest,
  versionWrittenByPut,
} from '../../../protocols/quorum/invariants/checkOperation.ts'
import {
  type QuorumGetResult,
  type QuorumPutRequest,
  valueStoredOnReplica,
} from '../../../protocols/quorum/messages.ts'
import { hasVersionOrNewer } from '../../../protocols/quorum/versions.ts'
import { countVotes, totalReplicaVotes } from '../../../protocols/quorum/votes.ts'
import { formatInsteadOf, formatOnlyIfLower } from '../../causes/findCauses.ts'
import { say } from '../../sentence.ts'
import type { Cause, SuggestedChange } from '../../story/labStory.ts'
import { countReading, textReading } from '../../story/outcome.ts'
import { clientInSentence, replicasInSentence } from '../phrases.ts'
import { inspectLatestKey } from './finalState.ts'
import { type FinishedQuorumRun, formatShortReplicaValue, isStaleQuorumRead, type QuorumValue } from './finding.ts'
import { quorumMessageOf } from './obstacles.ts'

interface QuorumRisk extends QuorumValue {
  /** Actions after which the failure happens. The last action is the request that fails. */
  readonly demonstration?:
    | (Pick<SuggestedChange, 'question' | 'label'> & { readonly actions: readonly QuorumActionInput[] })
    | undefined
}

/** Returns the risks at the end of a run, the most serious first. */
export function listQuorumRisks(run: FinishedQuorumRun): QuorumRisk[] {
  const guarantee = checkGuarantee(run)
  const overlap = measureOverlap(run.scenario.config, !guarantee.isBad)
  const spares = countSpareReplicas(run)
  const [tight, ample] = [spares.filter(({ spare }) => spare <= 0), spares.filter(({ spare }) => spare > 0)]
  return [guarantee, checkReadQuorums(run), ...tight, ...overlap, ...ample].map((risk) => ({
    ...risk,
    isDetail: true,
  }))
}

function measureOverlap(config: QuorumConfig, isGuaranteed: boolean): QuorumValue[] {
  const { scheme, w, r, votes } = config
  const n = totalReplicaVotes(config)
  const count = Math.max(0, w + r - n)
  const explain = () => ({
    kind: 'quorumsOverlap',
    outcome: `Every read quorum overlaps every write quorum in at least ${formatCount(count, votes ? 'vote' : 'replica')}: W + R = ${w} + ${r} exceeds N = ${n}`,
  })
  const overlap = {
    id: 'overlap',
    label: 'Smallest overlap of a read and a write quorum',
    reading: countReading(count),
    namesItsCause: true,
  }
  return scheme === 'quorum' ? [{ ...overlap, ...(isGuaranteed && { explain }) }] : []
}

/** Returns the key, its replicas and the clients for further requests. */
function prepareRequests(run: FinishedQuorumRun) {
  const { operations } = run.end
  const { key, replicas, newest, written } = inspectLatestKey(run)
  // A crashed client counts too. Otherwise its crash would seem to remove a risk.
  const writer = String(operations.findLast(isPutRequest)?.node ?? 'writer')
  const other = operations.findLast(({ node }) => node !== writer)?.node
  const reader = String(other ?? (writer === 'reader' ? 'client' : 'reader'))
  const value = `${newest?.value ?? 'v0'}`.slice(0, 50).replace(/\d{0,9}$/, (digits) => `${Number(digits || 1) + 1}`)
  return {
    key,
    replicas,
    written,
    put: { do: 'put', client: writer, key, value },
    get: { do: 'get', client: reader, key },
  } as const
}

/** Returns the first replicas that have enough votes together. */
const takeQuorum = (replicas: readonly string[], size: number, { votes }: QuorumConfig): string[] =>
  replicas.filter((_, i) => countVotes(replicas.slice(0, i), votes) < size)

const recoverAll = ({ end }: FinishedQuorumRun): QuorumActionInput[] =>
  end.addresses.flatMap((node) => (isNodeUp(end, node) ? [] : { do: 'recover', node: String(node) }))

/** Sends a request in a copy of the final state. A crashed client recovers first. */
const tryRequest = (
  run: FinishedQuorumRun,
  request: QuorumActionInput & { readonly client: string },
  before: readonly QuorumActionInput[] = [],
): UserOperation | undefined => run.tryActions([{ do: 'recover', node: request.client }, ...before, request])?.at(-1)

function checkGuarantee(run: FinishedQuorumRun): QuorumRisk {
  const { config, instead = {} } = run.scenario
  const { scheme, ackAfter, sloppy, unreachable, nodes } = config
  const { replicas, put, get } = prepareRequests(run)
  const n = totalReplicaVotes(config)
  const guarantee = { id: 'guarantee', label: 'Fresh reads guaranteed', reading: textReading('Yes') }
  if (n === 1) return guarantee
  const createRisk = (
    outcome: string,
    cause: string,
    label: string,
    actions: QuorumActionInput[] | false,
  ): QuorumRisk => ({
    ...guarantee,
    reading: textReading('No'),
    isBad: true,
    namesItsCause: true,
    explain: () => ({ kind: 'guaranteeLost', redundantAfter: 'staleRead', outcome: `${outcome}: ${cause}` }),
    demonstration: actions
      ? { question: 'Can a read miss a write that has succeeded?', label, actions: [...recoverAll(run), ...actions] }
      : undefined,
  })
  // A client that has sent no request yet is not in the network. Its request names its side with `beside`.
  const isolate = (names: readonly string[], client: string): QuorumActionInput => {
    const nodes = run.end.addresses.map(String)
    const side = nodes.filter((name) => name === client || names.includes(name))
    return { do: 'partition', groups: [side, withoutItems(nodes, side)] }
  }
  if (scheme === 'leader') {
    const response = run.recording.messages.findLast((sent) => quorumMessageOf(sent).kind === 'reply')
    const cause = 'with F = 0, the leader acknowledges it before any follower has it'
    const leader = String(response?.from ?? replicas[0])
    const actions: QuorumActionInput[] = [
      isolate([leader], put.client),
      { ...put, beside: leader },
      { do: 'crash', node: leader },
      { ...get, beside: withoutItem(replicas, leader)[0] },
    ]
    const outcome = 'A failover can lose an acknowledged write'
    return ackAfter === 0 ? createRisk(outcome, cause, 'Write, then crash the leader', actions) : guarantee
  }
  if (scheme === 'everyone') {
    const cause = 'writes have no versions, so each replica keeps the write that arrives last'
    return createRisk('Replicas can disagree forever', cause, '', false)
  }
  const w = Math.max(1, config.w - Number('put.wait' in instead))
  const r = Math.max(1, config.r - Number('get.wait' in instead))
  const isLocal = unreachable === 'answerLocal'
  const hasFallbacks = sloppy && nodes.length >= w + r
  const cause =
    w + r <= n
      ? `W + R = ${w} + ${r} does not exceed N = ${n}`
      : isLocal
        ? 'the store favors availability and responds even without a quorum'
        : hasFallbacks && 'a sloppy quorum counts fallback nodes, which a read may not ask'
  if (!cause) return guarantee
  const candidates = w + r <= n || isLocal ? replicas : [...replicas, ...withoutItems(nodes, replicas)]
  const from = takeQuorum(candidates, w + r > n && isLocal ? 1 : r, config)
  const canWrite = isLocal || countVotes(withoutItems(candidates, from), config.votes) >= w
  const actions: QuorumActionInput[] = [
    isolate(from, get.client),
    { ...put, beside: withoutItems(candidates, from)[0] },
    { ...get, beside: from[0] },
  ]
  return createRisk('A read can miss an acknowledged write', cause, 'Show a stale read', canWrite && actions)
}

function checkReadQuorums(run: FinishedQuorumRun): QuorumRisk {
  const { end } = run
  const { config } = run.scenario
  const { key, replicas, written, get } = prepareRequests(run)
  const safe = { id: 'nextRead', label: 'A new read can be stale', reading: textReading('No') }
  if (config.scheme === 'everyone' || written === undefined) return safe
  const value = formatShortReplicaValue(written.description as QuorumPutRequest)
  if (config.scheme === 'leader') {
    const read = tryRequest(run, get)
    if (!read || !isStaleQuorumRead(read)) return safe
    const outcome = `A new read would return ${formatShortReplicaValue((read.result as QuorumGetResult).copy)} instead of the acknowledged value ${value}`
    const explain = () => ({ kind: 'staleQuorum', redundantAfter: 'staleRead', outcome })
    return { ...safe, reading: textReading('Yes'), isBad: true, about: 'data', explain }
  }
  const version = versionWrittenByPut(written)
  const stored = (name: string) => valueStoredOnReplica(end, name, key)
  const holders = replicas.filter((name) => hasVersionOrNewer(stored(name), version))
  const lacking = withoutItems(replicas, holders).filter((name) => isNodeUp(end, name))
  if (holders.length === 0 || countVotes(lacking, config.votes) < config.r) return safe
  const from = takeQuorum(lacking, config.r, config)
  const read = tryRequest(run, { ...get, from }, end.networkPartition ? [{ do: 'heal' }] : [])
  const { copy } = fieldsOf<QuorumGetResult>(read?.result)
  if (!read || !didOperationSucceed(read) || hasVersionOrNewer(copy, version)) return safe
  const names = sentenceToText(replicasInSentence(from))
  return {
    ...safe,
    reading: textReading('Yes'),
    isBad: true,
    explain: () => ({
      kind: 'staleQuorum',
      redundantAfter: 'staleRead',
      outcome: `A new read from ${names} would return ${formatShortReplicaValue(copy)} instead of ${value}`,
      detail: say`only ${replicasInSentence(holders)} ${holders.length > 1 ? 'have' : 'has'} the acknowledged value ${value}`,
    }),
    demonstration: {
      question: `Does a read still return ${value} if it asks ${names}?`,
      label: `Read from ${names}`,
      actions: [
        ...recoverAll(run).filter(({ node }) => node === get.client),
        ...(end.networkPartition ? [{ do: 'heal' } as const] : []),
        { ...get, from },
      ],
    },
  }
}

/** Tries a read and a write, and counts how many more replicas they can reach than they need, the smaller number first. */
function countSpareReplicas(run: FinishedQuorumRun): (QuorumRisk & { readonly spare: number })[] {
  const { end, scenario } = run
  const { n, w, r, ackAfter, votes, scheme, sloppy, unreachable, nodes } = scenario.config
  const { replicas, written, put, get } = prepareRequests(run)
  const isLeaderBased = scheme === 'leader'
  const candidates = sloppy && !isLeaderBased ? nodes : replicas
  const failover = Math.max(n - Math.max(1, ackAfter), Math.min(ackAfter + 1, n))
  const risks = (isLeaderBased ? [put] : [get, put]).map((request) => {
    const client = end.addresses.includes(request.client) ? request.client : put.client
    const listReachable = (from: string) =>
      candidates.filter((name) => isNodeUp(end, name) && !areSeparatedByPartition(end.networkPartition, from, name))
    // A failover is run by a replica, so the position of the client does not matter.
    const reachable = greatest((isLeaderBased ? replicas : [client]).map(listReachable), ({ length }) => length) ?? []
    const [noun, letter, quorum] = isLeaderBased
      ? ['failover', '', failover]
      : request === get
        ? ['read', 'R = ', r]
        : ['write', 'W = ', w]
    const isLocal = !isLeaderBased && unreachable === 'answerLocal'
    const size = isLocal ? 1 : quorum
    const surplus = countVotes(reachable, votes) - size
    const succeedsWithout = (crashed: readonly string[]) => {
      const crashes = crashed.map((node) => ({ do: 'crash', node }) as const)
      const tried = tryRequest(run, { ...request, client }, crashes)
      return tried !== undefined && didOperationSucceed(tried)
    }
    const isFailing = isLeaderBased ? surplus < 0 : !succeedsWithout([])
    // A request can need more than its quorum, such as a read that writes back, or a write that a replica refuses.
    const own = reachable.filter((name) => replicas.includes(name))
    const listVictims = (first: number) => [
      ...own.slice(first),
      ...own.slice(0, first),
      ...withoutItems(reachable, own),
    ]
    const isTolerated = (count: number) =>
      isLeaderBased || votes || own.every((_, first) => succeedsWithout(listVictims(first).slice(0, count)))
    let spare = isFailing ? -1 : Math.max(0, surplus)
    while (spare > 0 && !isTolerated(spare)) spare--
    const unit = votes ? 'vote' : 'replica'
    const node = reachable.findLast((name) => countVotes([name], votes) > spare)
    const crash: QuorumActionInput[] = spare < 0 || node === undefined ? [] : [{ do: 'crash', node }]
    const names = say`${surplus < 0 ? 'only ' : ''}${replicasInSentence(reachable)}`
    const available = reachable.length === 0 ? 'no replica' : names
    const subject = isLeaderBased ? 'A failover' : `A new ${noun} by ${sentenceToText(clientInSentence(client))}`
    const describeTolerance = (causes: readonly Cause<FinishedQuorumRun>[]) => {
      const requests = `${capitalize(noun)}s${isLeaderBased || !end.networkPartition ? '' : ` by ${sentenceToText(clientInSentence(client))}`}`
      if (causes.some(({ without }) => without?.isBad)) return `${subject} would succeed`
      const failure = votes ? 'lost vote' : 'failure'
      const tolerated =
        spare === 0
          ? `no further ${failure}`
          : `${formatOnlyIfLower(spare, causes)}${formatCount(spare, failure)}${formatInsteadOf(causes)}`
      return `${requests} now tolerate ${tolerated}`
    }
    const demonstration = {
      question: `Does a ${noun} still succeed${spare < 0 ? '' : ` if ${node} crashes`}?`,
      label: spare < 0 ? `Try a ${noun}` : `Crash ${node} and ${noun}`,
      actions: [...recoverAll(run).filter((action) => action.node === client), ...crash, { ...request, client }],
    }
    return {
      spare,
      id: `spare:${noun}`,
      label: `${votes ? 'Lost votes' : 'Failures'} that ${noun}s still tolerate`,
      reading: isFailing ? textReading(`${capitalize(noun)}s fail`) : countReading(spare),
      isBad: isFailing,
      about: request === get && written ? ('data' as const) : undefined,
      explain: (causes: readonly Cause<FinishedQuorumRun>[]) => ({
        kind: spare > 0 ? 'spareReplicas' : 'noSpare',
        redundantAfter: `${noun}Fails`,
        outcome: isFailing ? `${subject} would fail` : describeTolerance(causes),
        detail:
          spare === Math.max(-1, surplus)
            ? say`a ${noun} needs ${isLocal ? '' : letter}${formatCount(size, unit)}, and ${isLeaderBased ? say`${available} ${reachable.length > 1 ? 'are' : 'is'} reachable` : say`the client can reach ${available}`}`
            : undefined,
      }),
      demonstration: isLeaderBased || (spare >= 0 && node === undefined) ? undefined : demonstration,
    }
  })
  return risks.sort(ascendingBy('spare'))
}
