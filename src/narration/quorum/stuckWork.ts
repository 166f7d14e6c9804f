import type { Address } from '../../engine/kernel/role.ts'
import type { UserOperation, World } from '../../engine/kernel/world.ts'
import { isNodeCrashed, isNodeUp } from '../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../engine/network/partition.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { BlockedWorkExplanation } from '../../engine/run/protocol.ts'
import { indexItemsBy, withoutItem, withoutItems } from '../../engine/text/collections.ts'
import { capitalize } from '../../engine/text/plural.ts'
import { findClientOperation } from '../../protocols/quorum/client/operations.ts'
import type { QuorumActionInput, QuorumConfig, QuorumScenario } from '../../protocols/quorum/config.ts'
import { didOperationSucceed, quorumRequestOf } from '../../protocols/quorum/invariants/checkOperation.ts'
import { summarizeLiveReplicaFreshness } from '../../protocols/quorum/invariants/invariantInput.ts'
import type {
  HandoffHint,
  QuorumClientState,
  QuorumGetResult,
  QuorumNodeName,
  QuorumNodeState,
  QuorumPutResult,
  QuorumReplicaState,
  QuorumRequest,
} from '../../protocols/quorum/messages.ts'
import { valueStoredOnReplica } from '../../protocols/quorum/messages.ts'
import { replicasByAccessedKey } from '../../protocols/quorum/result.ts'
import { hasNewerVersion, hasVersionOrNewer, listVersions } from '../../protocols/quorum/versions.ts'
import { sendersOfReplies } from '../../protocols/quorum/votes.ts'
import { keyInSentence, nodeInSentence, say } from '../sentence.ts'
import {
  clientInSentence,
  nameWritesOfRead,
  quorumCallInSentence,
  replicasInSentence,
  replicaValueInSentence,
} from './phrases.ts'

type QuorumWorld = World<QuorumNodeState>

/** A reason why work cannot finish, and the action that removes it. */
interface Obstacle {
  readonly why: Sentence
  readonly label: string
  readonly action: QuorumActionInput
}

/**
 * Returns the work that is unfinished at the end of a run: unsuccessful operations, undelivered hints and diverged
 * replicas.
 */
export function findUnfinishedQuorumWork(
  world: QuorumWorld,
  { config, actions }: QuorumScenario,
): BlockedWorkExplanation[] {
  const quorum = config
  const compares = quorum.antiEntropy_s !== undefined || actions.some((action) => action.do === 'antiEntropy')
  const repairs = quorum.scheme === 'quorum' && (quorum.read !== 'none' || compares)
  return [
    ...findUnsuccessfulOperations(world).map((item) => suggestRetry(item, world, quorum)),
    ...explainUndeliveredHints(world, quorum),
    ...(repairs ? findDivergedReplicas(world) : []),
  ]
}

/**
 * Returns the operations that did not return ok and were not repeated later. A repeat is the same kind of request for
 * the same key by the same client, or a successful put to that key by any client.
 */
function findUnsuccessfulOperations({ operations }: QuorumWorld): UserOperation[] {
  return operations.filter((one, i) => {
    const request = quorumRequestOf(one)
    return (
      !didOperationSucceed(one) &&
      !operations.slice(i + 1).some((later) => {
        const { do: verb, key } = quorumRequestOf(later)
        const isSame = verb === request.do && key === request.key
        return isSame && (later.node === one.node || (verb === 'put' && didOperationSucceed(later)))
      })
    )
  })
}

function suggestRetry(operation: UserOperation, world: QuorumWorld, config: QuorumConfig): BlockedWorkExplanation {
  const { result } = operation
  const client = String(operation.node)
  const request = quorumRequestOf(operation)
  // A get also writes if it repairs replicas before it returns.
  const isWriting = request.do === 'put' || config.read === 'blockingRepair' || config.read === 'writeBack'
  const findObstacles = isWriting ? obstaclesToWrites : obstaclesBetween
  const clientObstacles = isNodeUp(world, client) ? [] : [crashObstacle(client)]
  const obstacles = [...clientObstacles, ...request.replicas.flatMap((home) => findObstacles(client, home, world))]
  const call = say`The call ${quorumCallInSentence(request)} by ${clientInSentence(client)}`
  const { why, missing } = explainFailure(operation, world, config)
  // These obstacles exist at the end of the run, but may have appeared after the operation failed. So the sentence
  // mentions an obstacle without claiming that it caused the failure.
  const [obstacle] = missing.flatMap((home) => findObstacles(client, home, world))
  const says =
    result !== undefined
      ? say`${call} did not succeed, because ${why}${obstacle ? say`. At this point, ${obstacle.why}` : []}`
      : clientObstacles.length > 0
        ? say`${call} never returns, because ${nodeInSentence(client)} is down`
        : say`${call} has not returned`
  const retry: QuorumActionInput =
    request.do === 'put'
      ? { do: 'put', client, key: request.key, value: request.value, ...(request.level && { w: request.level }) }
      : { do: 'get', client, key: request.key, ...(request.level && { r: request.level }) }
  return { says, remedy: createRemedy(obstacles, request.do === 'put' ? 'retry the write' : 'retry the read', [retry]) }
}

/**
 * Explains why an operation failed, using only the replies that its client received. `missing` lists the replicas that
 * refused or did not reply.
 */
function explainFailure(
  { id, node, description, result }: UserOperation,
  world: QuorumWorld,
  config: QuorumConfig,
): { readonly why: Sentence; readonly missing: readonly QuorumNodeName[] } {
  const { do: verb, replicas } = description as QuorumRequest
  const { status, acks = [], answers = [] } = (result ?? {}) as Partial<QuorumPutResult & QuorumGetResult>
  if (config.scheme === 'leader') {
    const why = status === 'failed' ? say`the leader refused the write` : say`no reply from a leader arrived in time`
    return { why, missing: replicas }
  }
  // Only the client's own record has the refusals and the repair, and the client keeps only its latest operations.
  const op = findClientOperation(world.state(node) as QuorumClientState, id)
  if (op === undefined && verb === 'get') return { why: NO_QUORUM, missing: [] }
  const repair = op?.do === 'get' ? op.repair : null
  const refused = (op?.do === 'put' ? op.refused : repair?.refused) ?? []
  const counted = repair?.acks ?? [...acks, ...sendersOfReplies(answers)]
  // The status `failed` means that too many replicas refused. The replies of the other replicas may still have been in
  // flight, so those replicas are not reported as silent.
  const silent = status === 'failed' ? [] : withoutItems(replicas, [...counted, ...refused])
  const write = repair ? nameWritesOfRead(config) : 'write'
  const reply = verb === 'put' ? 'acknowledgment' : repair ? `acknowledgment of the ${write}` : 'response'
  const refusal = refused.length > 0 && say`${replicasInSentence(refused)} refused the ${write}`
  const silence = silent.length > 0 && say`no ${reply} arrived in time from ${replicasInSentence(silent)}`
  const why = refusal && silence ? say`${refusal} and ${silence}` : refusal || silence || NO_QUORUM
  return { why, missing: [...silent, ...refused] }
}

const NO_QUORUM = say`it did not reach a quorum`

const explainUndeliveredHints = (world: QuorumWorld, config: QuorumConfig): BlockedWorkExplanation[] =>
  findUndeliveredHints(world).map((item) => suggestHintDelivery(item, world, config))

interface HeldHint {
  readonly holder: QuorumNodeName
  readonly hint: HandoffHint
}

/** Returns the hints whose intended replicas still lack the value. */
function findUndeliveredHints(world: QuorumWorld): HeldHint[] {
  return world.addresses.flatMap((holder) => {
    const state = world.state(holder)
    if (state?.role !== 'replica') return []
    return state.hints
      .filter(({ home, key, copy }) => hasNewerVersion(copy, valueStoredOnReplica(world, home, key)))
      .map((hint) => ({ holder: holder as QuorumNodeName, hint }))
  })
}

function suggestHintDelivery(
  { holder, hint }: HeldHint,
  world: QuorumWorld,
  { hintedHandoff }: QuorumConfig,
): BlockedWorkExplanation {
  const { home, key, copy } = hint
  const obstacles = obstaclesToWrites(holder, home, world)
  const [first] = obstacles
  const why = !hintedHandoff ? say`hinted handoff is off` : (first?.why ?? say`all delivery attempts failed`)
  const says = say`Node ${nodeInSentence(holder)} still holds the value ${replicaValueInSentence(copy)} as a hint for replica ${nodeInSentence(home)}, because ${why}`
  if (hintedHandoff && first !== undefined) return { says, remedy: createRemedy(obstacles, '', []) }
  // If no handoff will deliver the value, suggest that its original writers put it again.
  const lacking = listVersions(copy).filter(
    ({ version }) => !hasVersionOrNewer(valueStoredOnReplica(world, home, key), version),
  )
  const writers = lacking.flatMap(({ version: { writer } }) => [
    ...(isNodeUp(world, writer) ? [] : [crashObstacle(writer)]),
    ...obstaclesToWrites(writer, home, world),
  ])
  const puts = lacking.map(
    ({ value, version: { writer } }): QuorumActionInput => ({ do: 'put', client: writer, key, value }),
  )
  return { says, remedy: createRemedy([...obstacles, ...writers], 'repeat the write', puts) }
}

/**
 * Reports live replicas that lack a value that other replicas have. This is a problem only if the scenario has read
 * repair or anti-entropy, which should have updated those replicas.
 */
function findDivergedReplicas(world: QuorumWorld): BlockedWorkExplanation[] {
  return [...replicasByAccessedKey(world)].flatMap(([key, replicas]) => {
    const { live, newest, outdated } = summarizeLiveReplicaFreshness(key, replicas, world)
    // Choose a replica with the latest value as the source of the repair. If the concurrent versions are spread over
    // several replicas, none has them all, so the first live replica is used.
    const source = live.find((name) => !outdated.includes(name)) ?? live[0]
    if (outdated.length === 0 || source === undefined) return []
    const others = withoutItem(outdated, source)
    const lack = outdated.length === 1 ? 'lacks' : 'lack'
    const says = say`${replicasInSentence(outdated)} ${lack} the latest value of ${keyInSentence(key)}, ${replicaValueInSentence(newest)}`
    const obstacles = others.flatMap((name) => obstaclesBetween(source, name, world))
    const comparisons = others.map((name): QuorumActionInput => ({ do: 'antiEntropy', node: source, with: name }))
    return [{ says, remedy: createRemedy(obstacles, `run anti-entropy with ${source}`, comparisons) }]
  })
}

const crashObstacle = (name: Address): Obstacle => ({
  why: say`${nodeInSentence(name)} is down`,
  label: `recover ${name}`,
  action: { do: 'recover', node: String(name) },
})

/** Returns the obstacles that keep a node from reaching a replica. */
function obstaclesBetween(from: Address, home: QuorumNodeName, world: QuorumWorld): Obstacle[] {
  return [
    ...[from, home].filter((name) => isNodeCrashed(world, name)).map(crashObstacle),
    ...(areSeparatedByPartition(world.networkPartition, from, home)
      ? [{ why: say`the network is partitioned`, label: 'heal the network', action: { do: 'heal' } as const }]
      : []),
  ]
}

/** Returns the obstacles that keep a node from writing to a replica. */
function obstaclesToWrites(from: Address, home: QuorumNodeName, world: QuorumWorld): Obstacle[] {
  const before = obstaclesBetween(from, home, world)
  if (((world.state(home) as QuorumReplicaState | undefined)?.refusing ?? 0) === 0) return before
  const accept: Obstacle = {
    why: say`${nodeInSentence(home)} refuses writes`,
    label: `let ${home} accept writes`,
    action: { do: 'refuse', node: home, count: 0 },
  }
  return [...before, accept]
}

/**
 * The button that fixes a stuck run lists its actions, such as "Recover N1, recover N2, …, retry the write". A long
 * list is cut after this many actions.
 */
const MAX_LABEL_STEPS = 2

function createRemedy(
  obstacles: readonly Obstacle[],
  finalLabel: string,
  last: readonly QuorumActionInput[],
): BlockedWorkExplanation['remedy'] {
  const uniqueObstacles = [...indexItemsBy(obstacles, (obstacle) => JSON.stringify(obstacle.action)).values()]
  const labels = [...uniqueObstacles.map(({ label }) => label), finalLabel].filter(Boolean)
  const shown = labels.length > MAX_LABEL_STEPS + 1 ? [...labels.slice(0, MAX_LABEL_STEPS), '…', finalLabel] : labels
  const text = shown.filter(Boolean).join(', ')
  return {
    label: capitalize(text),
    actions: [...uniqueObstacles.map(({ action }) => action), ...last],
  }
}
