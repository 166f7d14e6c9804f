// Explains what the replicas store at the end of a run, and which quorums the clients can still reach.
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { didOperationSucceed, isPutRequest, quorumRequestOf } from '../../../protocols/quorum/invariants/checkOperation.ts'
import { type QuorumMessage, type QuorumPutRequest, valueStoredOnReplica } from '../../../protocols/quorum/messages.ts'
import { replicasByAccessedKey } from '../../../protocols/quorum/result.ts'
import {
  hasVersionOrNewer,
  haveSameVersions,
  listVersions,
  mergeNewestVersions,
} from '../../../protocols/quorum/versions.ts'
import { countVotes } from '../../../protocols/quorum/votes.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import { clientInSentence, replicasInSentence } from '../phrases.ts'
import { type FinishedQuorumRun, formatShortReplicaValue, type QuorumOutcome } from './finding.ts'
import { describeReplicaObstacles, findObstacleToVersion, replicaValueInState } from './obstacles.ts'

const REPAIR_NAMES: Readonly<Record<string, string>> = {
  repair: 'read repair',
  handoff: 'hinted handoff',
  copies: 'anti-entropy',
}

/** Describes the replicas of the latest key on which they differ, or else of the key that was used last. */
export function inspectFinalReplicas({ end }: FinishedQuorumRun) {
  const keys = Array.from(replicasByAccessedKey(end), ([key, replicas]) => {
    const newest = mergeNewestVersions(replicas.map((name) => valueStoredOnReplica(end, name, key)))
    const outdated = replicas.filter((name) => !haveSameVersions(valueStoredOnReplica(end, name, key), newest))
    return { key, replicas, newest, outdated }
  })
  return keys.findLast(({ outdated }) => outdated.length > 0) ?? keys.at(-1)
}

/** `step` is the step in which a repair updated the last replica. */
export function explainFinalReplicas(run: FinishedQuorumRun): (QuorumOutcome & { readonly step?: number }) | undefined {
  const { end, recording, scenario } = run
  const state = inspectFinalReplicas(run)
  if (state === undefined) return undefined
  const { key, replicas, newest, outdated } = state
  const explainAbsence = (nodes: readonly string[], { version }: Pick<QuorumPutRequest, 'version'>) =>
    describeReplicaObstacles(nodes.map((node) => findObstacleToVersion(run, node, key, version, recording.length)))

  const written = end.operations.findLast(
    (one) => isPutRequest(one) && didOperationSucceed(one) && quorumRequestOf(one).key === key,
  )?.description as QuorumPutRequest | undefined
  const hasHints = end.addresses.map((name) => end.state(name)).some((node) => node?.role === 'replica' && node.hints.length > 0)
  if (written && !hasHints && (!newest || (scenario.config.scheme === 'quorum' && !hasVersionOrNewer(newest, written.version)))) {
    const outcome = `the acknowledged write of ${formatShortReplicaValue(written)} is lost`
    return { kind: 'writeLost', outcome, cause: explainAbsence(replicas, written), isBad: true }
  }
  if (!newest) return undefined
  const value = formatShortReplicaValue(newest)
  const [firstOutdated] = outdated
  if (firstOutdated !== undefined) {
    const stored = valueStoredOnReplica(end, firstOutdated, key)
    const lacking = listVersions(newest).find(({ version }) => !hasVersionOrNewer(stored, version)) ?? newest
    const nodes = outdated.filter((name) => !hasVersionOrNewer(valueStoredOnReplica(end, name, key), lacking.version))
    const isUnordered = scenario.config.scheme === 'everyone'
    return {
      kind: 'replicasDiffer',
      outcome: isUnordered
        ? 'the replicas end with different values'
        : `${nodes.length} of ${replicas.length} replicas ${nodes.length === 1 ? 'lacks' : 'lack'} ${formatShortReplicaValue({ value: lacking.value, version: lacking.version })} at the end`,
      cause: explainAbsence(nodes, lacking),
      isBad: isUnordered,
    }
  }
  const outcome = `every replica stores ${value} at the end`
  const update = recording.steps.findLast(
    ({ before, after }) => !haveSameVersions(replicaValueInState(before, key), replicaValueInState(after, key)),
  )
  const repair = REPAIR_NAMES[(update?.input as QuorumMessage | undefined)?.kind ?? '']
  if (!update?.node || !repair) return { kind: 'replicasAgree', outcome, cause: say`that write reached all of them` }
  return { kind: 'repaired', outcome, cause: say`${repair} updated ${nodeInSentence(update.node)}`, step: update.index }
}

/** Says whether new requests could succeed. Returns undefined if every client can reach every replica. */
export function describeRemainingQuorums(run: FinishedQuorumRun): Sentence | undefined {
  const { end, scenario } = run
  const { w, r, votes, scheme, sloppy, unreachable, nodes } = scenario.config
  const { replicas = [] } = inspectFinalReplicas(run) ?? {}
  const [worst] = end.addresses
    .filter((name) => end.state(name)?.role === 'client' && end.status(name) === 'up')
    .map((client) => {
      const reachable = (sloppy ? nodes : replicas).filter(
        (name) => end.status(name) === 'up' && !areSeparatedByPartition(end.networkPartition, client, name),
      )
      return { client, reachable, count: countVotes(reachable, votes) }
    })
    .sort((a, b) => a.count - b.count)
  if (worst === undefined || replicas.every((name) => worst.reachable.includes(name))) return undefined
  const { client, reachable, count } = worst
  const subject = say`Now ${clientInSentence(client)} can reach`
  if (reachable.length === 0) return say`${subject} no replica, so its next request would time out.`
  const reach = say`${subject} only ${replicasInSentence(reachable)}`
  if (scheme === 'leader') return say`${reach}; if the leader is not among them, a timeout starts a failover.`
  if (count >= Math.max(w, r)) return say`${reach}, which is enough for W = ${w} and R = ${r}.`
  const request = count < w ? `write (W = ${w})` : `read (R = ${r})`
  return say`${reach}, so its next ${request} would ${unreachable === 'refuse' ? 'time out' : 'return without a quorum'}.`
}
