import { type Address, callSegment, keySegment, nodeSegment, type Sentence, say } from '../../engine/kernel/role.ts'
import type { UserOperation, World } from '../../engine/kernel/world.ts'
import { partitionSeparates } from '../../engine/network/partition.ts'
import type { StuckWork } from '../../engine/run/protocol.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { QuorumConfig } from './config.ts'
import { returnedOk } from './judgement.ts'
import type { Asked, GetResult, Hint, Name, PutResult, QuorumState, ReplicaState } from './messages.ts'
import { valueText } from './messages.ts'
import { type Copy, covers, isSameCopy, newest, versionsIn } from './versions.ts'
import { clientName, replicaNames } from './words.ts'

type QuorumWorld = World<QuorumState>

/** A reason why work cannot finish, and the action that removes it. */
interface Obstacle {
  readonly why: Sentence
  readonly label: string
  readonly action: ScenarioAction
}

/**
 * Returns the work that is unfinished at the end of a run: unsuccessful operations, undelivered hints and diverged
 * replicas.
 */
export function stuck(world: QuorumWorld, { config, actions }: Scenario): StuckWork[] {
  const quorum = config as QuorumConfig
  const compares = quorum.antiEntropy_s !== undefined || actions.some((one) => one.do === 'antiEntropy')
  const repairs = quorum.scheme === 'quorum' && (quorum.read !== 'none' || compares)
  return [
    ...unanswered(world).map((one) => askAgain(one, world, quorum)),
    ...undelivered(world).map((one) => deliver(one, world, quorum)),
    ...(repairs ? different(world) : []),
  ]
}

/**
 * Returns the operations that did not return ok and were not repeated later. A repeat is the same kind of request for
 * the same key by the same client, or a successful put to that key by any client.
 */
function unanswered({ operations }: QuorumWorld): UserOperation[] {
  return operations.filter((one, i) => {
    const asked = one.description as Asked
    return (
      !returnedOk(one) &&
      !operations.slice(i + 1).some((later) => {
        const { do: verb, key } = later.description as Asked
        const isSame = verb === asked.do && key === asked.key
        return isSame && (later.node === one.node || (verb === 'put' && returnedOk(later)))
      })
    )
  })
}

function askAgain(operation: UserOperation, world: QuorumWorld, { read }: QuorumConfig): StuckWork {
  const { node: client, result } = operation
  const asked = operation.description as Asked
  // A get also writes if it repairs replicas before it returns.
  const isWriting = asked.do === 'put' || read === 'blockingRepair' || read === 'writeBack'
  const between = isWriting ? obstaclesToWrites : obstaclesBetween
  const away = world.status(client) === 'up' ? [] : [recovering(client)]
  const obstacles = [...away, ...asked.replicas.flatMap((home) => between(client, home, world))]
  const words = callSegment(asked.do === 'put' ? `put(${asked.key}, ${asked.value})` : `get(${asked.key})`)
  // A replica that replied and went down later is not the cause.
  const silent = asked.replicas.filter((home) => !hasReplied(operation, home, isWriting))
  const [first] = [...away, ...silent.flatMap((home) => between(client, home, world))]
  const why = first?.why ?? (silent.length > 0 ? say`${replicaNames(silent)} did not reply` : TOO_FEW)
  const says = say`The call ${words} by ${clientName(client)} ${result === undefined ? 'never returns' : 'did not succeed'}, because ${why}`
  const again: ScenarioAction =
    asked.do === 'put'
      ? { do: 'put', client, key: asked.key, value: asked.value }
      : { do: 'get', client, key: asked.key }
  return {
    says,
    remedy: remedyOf(obstacles, asked.do === 'put' ? 'retry the write' : 'retry the read', [again]),
  }
}

const TOO_FEW = say`too few replicas replied`

/**
 * Whether the operation's result includes a successful reply from this replica. For an operation that writes, including
 * a get that repairs, only an ack counts.
 */
function hasReplied({ result }: UserOperation, home: Name, isWriting: boolean): boolean {
  const { acks = [], answers = [] } = (result ?? {}) as Partial<PutResult & GetResult>
  return acks.includes(home) || (!isWriting && answers.some(({ from }) => from === home))
}

interface Kept {
  readonly holder: Name
  readonly hint: Hint
}

/** Returns the hints whose intended replicas still lack the value. */
function undelivered(world: QuorumWorld): Kept[] {
  return world.addresses.flatMap((holder) => {
    const state = world.state(holder)
    if (state?.role !== 'replica') return []
    return state.hints
      .filter(({ home, key, copy }) =>
        versionsIn(copy).some(({ version }) => !covers(copyOf(world, home, key), version)),
      )
      .map((hint) => ({ holder: holder as Name, hint }))
  })
}

function deliver({ holder, hint }: Kept, world: QuorumWorld, { hintedHandoff }: QuorumConfig): StuckWork {
  const { home, key, copy } = hint
  const obstacles = obstaclesToWrites(holder, home, world)
  const [first] = obstacles
  const why = !hintedHandoff ? say`hinted handoff is off` : (first?.why ?? say`all delivery attempts failed`)
  const says = say`Node ${nodeSegment(holder)} still holds the value ${callSegment(valueText(copy))} as a hint for replica ${nodeSegment(home)}, because ${why}`
  if (hintedHandoff && first !== undefined) return { says, remedy: remedyOf(obstacles, '', []) }
  // If no handoff will deliver the value, suggest that its original writers put it again.
  const lacking = versionsIn(copy).filter(({ version }) => !covers(copyOf(world, home, key), version))
  const writers = lacking.flatMap(({ version: { writer } }) => [
    ...(world.status(writer) === 'up' ? [] : [recovering(writer)]),
    ...obstaclesToWrites(writer, home, world),
  ])
  const puts = lacking.map(
    ({ value, version: { writer } }): ScenarioAction => ({ do: 'put', client: writer, key, value }),
  )
  return { says, remedy: remedyOf([...obstacles, ...writers], 'repeat the write', puts) }
}

/**
 * Reports live replicas that lack a value that other replicas have. Only used if read repair or anti-entropy should
 * have fixed that.
 */
function different(world: QuorumWorld): StuckWork[] {
  const placed = new Map(
    world.operations.map(({ description }) => {
      const { key, replicas } = description as Asked
      return [key, replicas] as const
    }),
  )
  return [...placed].flatMap(([key, replicas]) => {
    const live = replicas.filter((name) => world.status(name) === 'up')
    const best = newest(live.map((name) => copyOf(world, name, key)))
    const old = live.filter((name) => !isSameCopy(copyOf(world, name, key), best))
    // If no replica has all siblings, the first live replica collects them.
    const source = live.find((name) => !old.includes(name)) ?? live[0]
    if (old.length === 0 || source === undefined) return []
    const others = old.filter((name) => name !== source)
    const has = old.length === 1 ? 'has' : 'have'
    const says = say`${replicaNames(old)} ${has} not yet received the latest value of ${keySegment(key)}, ${callSegment(valueText(best))}`
    const obstacles = others.flatMap((name) => obstaclesBetween(source, name, world))
    const comparisons = others.map((name): ScenarioAction => ({ do: 'antiEntropy', node: source, with: name }))
    return [{ says, remedy: remedyOf(obstacles, `run anti-entropy with ${source}`, comparisons) }]
  })
}

const copyOf = (world: QuorumWorld, name: Name, key: string): Copy | undefined =>
  (world.state(name) as ReplicaState | undefined)?.copies[key]

const recovering = (name: Address): Obstacle => ({
  why: say`${nodeSegment(name)} is down`,
  label: `recover ${name}`,
  action: { do: 'recover', node: name },
})

/** Returns the obstacles that keep a node from reaching a replica. */
function obstaclesBetween(from: Address, home: Name, world: QuorumWorld): Obstacle[] {
  return [
    ...[from, home].filter((name) => world.status(name) === 'crashed').map((name) => recovering(name)),
    ...(partitionSeparates(world.networkPartition, from, home)
      ? [{ why: say`the network is partitioned`, label: 'heal the network', action: { do: 'heal' } }]
      : []),
  ]
}

/** Returns the obstacles that keep a node from writing to a replica. */
function obstaclesToWrites(from: Address, home: Name, world: QuorumWorld): Obstacle[] {
  const before = obstaclesBetween(from, home, world)
  if (((world.state(home) as ReplicaState | undefined)?.refusing ?? 0) === 0) return before
  const accept: Obstacle = {
    why: say`${nodeSegment(home)} refuses writes`,
    label: `let ${home} accept writes`,
    action: { do: 'refuse', node: home, count: 0 },
  }
  return [...before, accept]
}

/** The number of obstacles that a long button label names before it is abbreviated. */
const MOST_WORDS = 2

function remedyOf(obstacles: readonly Obstacle[], then: string, last: readonly ScenarioAction[]): StuckWork['remedy'] {
  const each = [...new Map(obstacles.map((one) => [JSON.stringify(one.action), one])).values()]
  const labels = [...each.map(({ label }) => label), ...(then === '' ? [] : [then])]
  const shown = labels.length > MOST_WORDS + 1 ? [...labels.slice(0, MOST_WORDS), '…', then] : labels
  const words = shown.filter((word) => word !== '').join(', ')
  return {
    label: words.charAt(0).toUpperCase() + words.slice(1),
    actions: [...each.map(({ action }) => action), ...last],
  }
}
