// Sentences about the replicas of one key in one frame.
import { least, sort } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import { clientAtSentenceStart, replicasInSentence } from '../../../narration/quorum/phrases.ts'
import { joinSentences, keyInSentence, say, wrongValueInSentence } from '../../../narration/sentence.ts'
import type { QuorumConfig, QuorumScenario } from '../../../protocols/quorum/config.ts'
import {
  formatReplicaValue,
  type QuorumNodeName,
  type QuorumNodeState,
  truncateQuorumLabel,
  valueStoredOnReplica,
} from '../../../protocols/quorum/messages.ts'
import { createReplicaPlacement } from '../../../protocols/quorum/placement.ts'
import { countVotes } from '../../../protocols/quorum/votes.ts'
import { displayedOperationsAt } from '../model/displayedOperations.ts'
import { getInitiallyDisplayedKey } from '../model/participants.ts'
import { quorumClientsOf, quorumOperationsOf } from '../model/typedFrame.ts'

/** A sentence only counts the values if the replicas store more different values than this. */
const MAX_NAMED_VALUES = 3

export const hasSeveralKeys = (frame: Frame): boolean =>
  distinctItems(quorumOperationsOf(frame).map(({ description }) => description.key)).length > 1

/** Returns the key that the figure shows, with its replicas. */
function findDisplayedReplicas(frame: Frame, { config, actions }: QuorumScenario) {
  const key = displayedOperationsAt(frame).key ?? getInitiallyDisplayedKey(config, actions) ?? ''
  return { key, replicas: createReplicaPlacement(config)(key) }
}

const nameAllReplicas = ({ length }: readonly QuorumNodeName[]): string =>
  length === 1 ? 'the only replica' : length === 2 ? 'both replicas' : `all ${length} replicas`

/** Says which replica stores which value, as in "N1 and N2 store v2, but N3 stores v1." */
export function describeStoredValues(frame: Frame<QuorumNodeState>, scenario: QuorumScenario): Sentence {
  const { key, replicas } = findDisplayedReplicas(frame, scenario)
  const groups = Map.groupBy(replicas, (name) => {
    const copy = valueStoredOnReplica(frame, name, key)
    return copy && formatReplicaValue(copy)
  })
  const ofKey = hasSeveralKeys(frame) ? say` for key ${keyInSentence(key)}` : []
  if (groups.size === 1 && groups.has(undefined)) return say`No replica stores a value${ofKey}.`
  if (groups.size > MAX_NAMED_VALUES) return say`The replicas disagree about key ${keyInSentence(key)}.`
  const [first = [], ...others] = sort(groups, ([value]) => value === undefined).map(([value, names]) => {
    const subject = groups.size === 1 ? [capitalize(nameAllReplicas(names))] : replicasInSentence(names)
    return say`${subject} ${names.length > 1 ? 'store' : 'stores'} ${truncateQuorumLabel(value ?? 'no value')}`
  })
  return others.length === 0 ? say`${first}${ofKey}.` : say`${first}${ofKey}, but ${joinSentences(others)}.`
}

/** Compares replicas with both quorum sizes. Empty if a request can succeed without a quorum of the key's replicas. */
function compareWithQuorums(names: readonly QuorumNodeName[], config: QuorumConfig): Sentence {
  const { scheme, sloppy, unreachable, w, r, votes } = config
  if (scheme === 'leader' || sloppy || unreachable === 'answerLocal' || names.length === 0) return []
  const count = countVotes(names, votes)
  const [write, read] = [`W = ${w}`, `R = ${r}`]
  if (count >= Math.max(w, r)) return say`, enough for ${write} and ${read}`
  if (count < Math.min(w, r)) return say`, ${wrongValueInSentence(`too few for ${write} or ${read}`)}`
  const [smaller, larger] = w < r ? [write, read] : [read, write]
  return say`, enough for ${smaller} but ${wrongValueInSentence(`too few for ${larger}`)}`
}

/** Says which replicas the running clients can reach. If they differ, it describes the client that reaches the fewest. */
export function describeReachableReplicas(frame: Frame, scenario: QuorumScenario): Sentence {
  const { config } = scenario
  const { replicas } = findDisplayedReplicas(frame, scenario)
  const clients = quorumClientsOf(frame, config.nodes).filter((client) => isNodeUp(frame, client))
  const listReachable = (client: QuorumNodeName) =>
    replicas.filter((name) => isNodeUp(frame, name) && !areSeparatedByPartition(frame.networkPartition, client, name))
  const client = least(clients, (name) => countVotes(listReachable(name), config.votes))
  if (client === undefined) return ['No client is running.']
  const reached = listReachable(client)
  const isShared = clients.length > 1 && clients.every((name) => listReachable(name).join() === reached.join())
  const object =
    reached.length === replicas.length
      ? [nameAllReplicas(replicas)]
      : reached.length === 0
        ? [wrongValueInSentence('no replica')]
        : say`only ${replicasInSentence(reached)}`
  return say`${isShared ? 'The clients' : clientAtSentenceStart(client)} can reach ${object}${compareWithQuorums(reached, config)}.`
}
