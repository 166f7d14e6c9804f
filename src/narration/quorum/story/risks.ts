// Finds what can go wrong after a run, although none of its requests may have shown it.

import { isNodeUp } from '../../../engine/kernel/world.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { withoutItem, withoutItems } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { QuorumActionInput, QuorumConfig } from '../../../protocols/quorum/config.ts'
import { didOperationSucceed, versionWrittenByPut } from '../../../protocols/quorum/invariants/checkOperation.ts'
import {
  type QuorumGetResult,
  type QuorumPutRequest,
  valueStoredOnReplica,
} from '../../../protocols/quorum/messages.ts'
import { hasVersionOrNewer } from '../../../protocols/quorum/versions.ts'
import { countVotes, totalReplicaVotes } from '../../../protocols/quorum/votes.ts'
import { say } from '../../sentence.ts'
import { countReading, textReading } from '../../story/outcome.ts'
import { replicasInSentence } from '../phrases.ts'
import { type FinishedQuorumRun, formatShortReplicaValue, isStaleQuorumRead, type QuorumValue } from './finding.ts'
import { prepareRequests, type QuorumRisk, recoverAll, tryRequest } from './newRequests.ts'
import { quorumMessageOf } from './obstacles.ts'
import { measureToleratedFailures } from './toleratedFailures.ts'

/** Returns the risks at the end of a run, the most serious first. */
export function listQuorumRisks(run: FinishedQuorumRun): QuorumRisk[] {
  const guarantee = checkGuarantee(run)
  const overlap = measureOverlap(run.scenario.config, !guarantee.isBad)
  const spares = measureToleratedFailures(run)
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

/** Returns the first replicas that have enough votes together. */
const takeQuorum = (replicas: readonly string[], size: number, { votes }: QuorumConfig): string[] =>
  replicas.filter((_, i) => countVotes(replicas.slice(0, i), votes) < size)

const GUARANTEE_LABELS = {
  quorum: 'Quorums must overlap',
  leader: 'A failover keeps acknowledged writes',
  everyone: 'The scheme guarantees that replicas agree',
}

function checkGuarantee(run: FinishedQuorumRun): QuorumRisk {
  const { config, instead = {} } = run.scenario
  const { scheme, ackAfter, sloppy, unreachable, nodes } = config
  const { replicas, put, get } = prepareRequests(run)
  const n = totalReplicaVotes(config)
  const guarantee = { id: 'guarantee', label: GUARANTEE_LABELS[scheme], reading: textReading('Yes') }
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
