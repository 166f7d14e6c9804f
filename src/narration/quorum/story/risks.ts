// Finds what can go wrong after a run, although none of its requests may have shown it.

import { isNodeUp } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { ascendingBy, isNotUndefined, withoutItem, withoutItems } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import type { QuorumActionInput, QuorumConfig } from '../../../protocols/quorum/config.ts'
import { isPutRequest, versionWrittenByPut } from '../../../protocols/quorum/invariants/checkOperation.ts'
import type { QuorumMessage } from '../../../protocols/quorum/messages.ts'
import { type QuorumPutRequest, valueStoredOnReplica } from '../../../protocols/quorum/messages.ts'
import { hasVersionOrNewer, mergeNewestVersions } from '../../../protocols/quorum/versions.ts'
import { countVotes, totalReplicaVotes } from '../../../protocols/quorum/votes.ts'
import { say } from '../../sentence.ts'
import type { SuggestedChange } from '../../story/labStory.ts'
import { createBadFinding } from '../../story/storyParts.ts'
import { clientInSentence, replicasInSentence } from '../phrases.ts'
import { findLastAcknowledgedWrite, inspectFinalReplicas } from './finalState.ts'
import { type FinishedQuorumRun, formatShortReplicaValue, type OperationFinding } from './finding.ts'
import { describeReplicaObstacles, findObstacleToVersion } from './obstacles.ts'

export interface QuorumRisk extends OperationFinding {
  /** The guarantee that holds without this risk. */
  readonly otherwise: string
  /** Actions after which the failure happens. */
  readonly demonstration?: SuggestedChange<QuorumConfig, QuorumActionInput> | undefined
}

/** Returns the risks at the end of a run, the most serious first. */
export const listQuorumRisks = (run: FinishedQuorumRun): QuorumRisk[] =>
  [findLostGuarantee(run), findStaleReadQuorum(run), findMissingSpare(run)].filter(isNotUndefined)

/** Returns the risks that the original run does not have. */
export function listNewQuorumRisks(run: FinishedQuorumRun): QuorumRisk[] {
  const old = run.original && listQuorumRisks(run.original)
  return listQuorumRisks(run).filter(({ outcome }) => old?.every((other) => other.outcome !== outcome))
}

/** Returns the key, its replicas and the clients for further requests. */
function prepareRequests(run: FinishedQuorumRun) {
  const { operations } = run.end
  const { key = '', replicas = [], newest } = inspectFinalReplicas(run) ?? {}
  // A crashed client counts too. Otherwise its crash would seem to remove a risk.
  const writer = String(operations.findLast(isPutRequest)?.node ?? 'writer')
  const other = operations.findLast(({ node }) => node !== writer)?.node
  const reader = String(other ?? (writer === 'reader' ? 'client' : 'reader'))
  const value = `${newest?.value ?? 'v0'}`.slice(0, 50).replace(/\d{0,9}$/, (digits) => `${Number(digits || 1) + 1}`)
  return {
    key,
    replicas,
    put: { do: 'put', client: writer, key, value },
    get: { do: 'get', client: reader, key },
  } as const
}

/** Returns the first replicas that have enough votes together. */
const takeQuorum = (replicas: readonly string[], size: number, { votes }: QuorumConfig): string[] =>
  replicas.filter((_, i) => countVotes(replicas.slice(0, i), votes) < size)

const recoverAll = ({ end }: FinishedQuorumRun): QuorumActionInput[] =>
  end.addresses.flatMap((node) => (isNodeUp(end, node) ? [] : { do: 'recover', node: String(node) }))

function findLostGuarantee(run: FinishedQuorumRun): QuorumRisk | undefined {
  const { config, instead = {} } = run.scenario
  const { scheme, ackAfter, sloppy, unreachable, nodes } = config
  const { replicas, put, get } = prepareRequests(run)
  const n = totalReplicaVotes(config)
  if (replicas.length === 0 || n === 1) return undefined
  const createRisk = (
    outcome: string,
    cause: string,
    label: string,
    actions: QuorumActionInput[] | false,
  ): QuorumRisk => ({
    ...createBadFinding('guaranteeLost', outcome, [cause]),
    otherwise: scheme === 'leader' ? 'an acknowledged write survives a failover' : 'the quorums always overlap',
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
    const response = run.recording.messages.findLast(({ message }) => fieldsOf<QuorumMessage>(message).kind === 'reply')
    const cause = 'with F = 0, the leader acknowledges it before any follower has it'
    const leader = String(response?.from ?? replicas[0])
    const actions: QuorumActionInput[] = [
      isolate([leader], put.client),
      { ...put, beside: leader },
      { do: 'crash', node: leader },
      { ...get, beside: withoutItem(replicas, leader)[0] },
    ]
    const outcome = 'a failover can lose an acknowledged write'
    return ackAfter === 0 ? createRisk(outcome, cause, 'Write, then crash the leader', actions) : undefined
  }
  if (scheme === 'everyone') {
    const cause = 'writes have no versions, so each replica keeps the write that arrives last'
    return { ...createRisk('replicas can disagree forever', cause, '', false), otherwise: 'versions order all writes' }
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
  if (!cause) return undefined
  const candidates = w + r <= n || isLocal ? replicas : [...replicas, ...withoutItems(nodes, replicas)]
  const from = takeQuorum(candidates, w + r > n && isLocal ? 1 : r, config)
  const canWrite = isLocal || countVotes(withoutItems(candidates, from), config.votes) >= w
  const actions: QuorumActionInput[] = [
    isolate(from, get.client),
    { ...put, beside: withoutItems(candidates, from)[0] },
    { ...get, beside: from[0] },
  ]
  return createRisk('a read can miss an acknowledged write', cause, 'Show a stale read', canWrite && actions)
}

function findStaleReadQuorum(run: FinishedQuorumRun): QuorumRisk | undefined {
  const { end, recording, scenario } = run
  const { config } = scenario
  const { key, replicas, get } = prepareRequests(run)
  const written = findLastAcknowledgedWrite(run, key)
  if (config.scheme !== 'quorum' || written === undefined) return undefined
  const version = versionWrittenByPut(written)
  const stored = (name: string) => valueStoredOnReplica(end, name, key)
  const holders = replicas.filter((name) => hasVersionOrNewer(stored(name), version))
  const lacking = withoutItems(replicas, holders).filter((name) => isNodeUp(end, name))
  if (holders.length === 0 || countVotes(lacking, config.votes) < config.r) return undefined
  const from = takeQuorum(lacking, config.r, config)
  const names = sentenceToText(replicasInSentence(from))
  const obstacles = from.map((name) => findObstacleToVersion(run, name, key, version, recording.length))
  const value = formatShortReplicaValue(written.description as QuorumPutRequest)
  return {
    ...createBadFinding(
      'staleQuorum',
      `a new read from ${names} would return ${formatShortReplicaValue(mergeNewestVersions(from.map(stored)))}`,
      say`${describeReplicaObstacles(obstacles)}, so only ${replicasInSentence(holders)} ${holders.length > 1 ? 'have' : 'has'} ${value}`,
    ),
    obstacles,
    otherwise: 'no read quorum misses the last acknowledged write',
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

/** Finds the request that can reach no quorum, or a quorum without a spare replica. */
function findMissingSpare(run: FinishedQuorumRun): QuorumRisk | undefined {
  const { end, scenario } = run
  const { n, w, r, ackAfter, votes, scheme, sloppy, unreachable, nodes } = scenario.config
  const { replicas, put, get } = prepareRequests(run)
  const candidates = sloppy && scheme !== 'leader' ? nodes : replicas
  const failover = Math.max(n - Math.max(1, ackAfter), Math.min(ackAfter + 1, n))
  const [worst] = [get, put]
    .map((request) => {
      const client = end.addresses.includes(request.client) ? request.client : put.client
      const reachable = candidates.filter(
        (name) => isNodeUp(end, name) && !areSeparatedByPartition(end.networkPartition, client, name),
      )
      const size = scheme === 'leader' ? failover : unreachable === 'answerLocal' ? 1 : request === get ? r : w
      return { request: { ...request, client }, reachable, size, spare: countVotes(reachable, votes) - size }
    })
    .sort(ascendingBy('spare'))
  if (worst === undefined || replicas.length === 0) return undefined
  const { request, reachable, size, spare } = worst
  const node = reachable.findLast((name) => countVotes([name], votes) > spare)
  if (spare >= 0 && node === undefined) return undefined
  const [noun, letter] = request.do === 'get' ? ['read', 'R'] : ['write', 'W']
  const missing = withoutItems(candidates, reachable)
  const separation = `the partition separates ${sentenceToText(clientInSentence(request.client))} from `
  const obstacles = missing.map((name) =>
    areSeparatedByPartition(end.networkPartition, request.client, name)
      ? { before: separation, node: name, fault: 'partition' }
      : { node: name, after: ' is down', fault: 'crash' },
  )
  const isLeaderBased = scheme === 'leader'
  const need = isLeaderBased
    ? `it needs ${size} of the ${n} replicas`
    : `it needs ${unreachable === 'answerLocal' ? 'a replica' : `${letter} = ${size}${missing.length > 0 ? '' : ` of N = ${totalReplicaVotes(scenario.config)}`}`}`
  const subject = isLeaderBased ? 'a failover' : `the next ${noun}`
  const outcome =
    spare < 0
      ? `${subject} would fail`
      : `${subject} would fail if ${missing.length > 0 ? 'one more' : 'one'} replica crashed`
  const crash: QuorumActionInput[] = spare < 0 || node === undefined ? [] : [{ do: 'crash', node }]
  return {
    ...createBadFinding(
      'noSpare',
      outcome,
      obstacles.length > 0 ? say`${need}, and ${describeReplicaObstacles(obstacles)}` : [need],
    ),
    obstacles,
    otherwise: `${subject} would succeed even after another crash`,
    demonstration: isLeaderBased
      ? undefined
      : {
          question: `Does a ${noun} still succeed${spare < 0 ? '' : ` if ${node} crashes`}?`,
          label: spare < 0 ? `Try a ${noun}` : `Crash ${node} and ${noun}`,
          actions: [...recoverAll(run).filter((action) => action.node === request.client), ...crash, request],
        },
  }
}
