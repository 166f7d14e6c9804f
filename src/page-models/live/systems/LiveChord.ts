import { range, sort } from 'd3-array'
import type { Address, OperationId } from '../../../engine/kernel/role.ts'
import { type Microseconds, secondsToMicroseconds } from '../../../engine/kernel/time.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { distinctItems, sampleEvenly } from '../../../engine/text/collections.ts'
import type { ChordActionInput } from '../../../protocols/chord/config.ts'
import {
  type ChordCommand,
  type ChordMessage,
  type ChordOperation,
  type ChordState,
  type ChordTimer,
  formatChordQueryLabel,
} from '../../../protocols/chord/messages.ts'
import { chordProtocol } from '../../../protocols/chord/protocol.ts'
import { successorListOf } from '../../../protocols/chord/state.ts'
import { type DhtId, findKeyOwner, inOpenInterval, sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import type { DhtLookupResult } from '../../../protocols/dht/lookupResults.ts'
import { LiveKernel } from '../LiveKernel.ts'
import { LiveSystem } from '../LiveSystem.ts'
import { type LiveScenarioDraft, toLiveScenarioFile } from '../liveScenario.ts'
import type { LiveNodeCondition, LiveSettings } from '../liveTopic.ts'
import { LIVE_CHORD_BITS, type LiveChordSetting } from '../topics/chord.ts'

export interface LiveChordFigureState {
  /** The live nodes that are not yet the successor of any node. */
  readonly joining: readonly DhtId[]
  /** The successor pointers that do not point to the next live node. */
  readonly outdated: readonly (readonly [from: DhtId, to: DhtId])[]
  /** The latest hops that were shown as dots. */
  readonly hops: readonly (readonly [from: DhtId, to: DhtId])[]
}

export const LIVE_CHORD_NODE_COUNT = 36
export const LIVE_CHORD_SUCCESSOR_COUNT = 6
const ID_COUNT = 2 ** LIVE_CHORD_BITS
const LOOKUPS_PER_SECOND = 10
/** The figure shows one in this many hops. */
const HOPS_PER_TRIP = 40
const SHOWN_HOP_COUNT = 16
/** A node without a live successor joins again after at most this time. */
const REJOIN_INTERVAL_s = 10
/** A lookup whose first node has crashed never returns, and is forgotten after this time. */
const FORGET_LOOKUP_us = secondsToMicroseconds(120)

interface PendingLookup {
  readonly key: DhtId
  readonly started_us: Microseconds
  readonly ownerAtStart: DhtId | undefined
}

/** A ring under churn. It runs Zave's corrected protocol, because the original protocol can break for good. */
export class LiveChord extends LiveSystem<LiveChordSetting, LiveChordFigureState> {
  readonly #kernel: LiveKernel<ChordState, ChordMessage, ChordTimer, ChordCommand, ChordActionInput>
  readonly #lookups = new Map<OperationId, PendingLookup>()
  /** The nodes that the user has crashed. They stay in the figure, so that the user can recover them. */
  readonly #crashedByUser = new Set<DhtId>()
  #isChurning = false
  #isJoinNext = true
  #hopCount = 0
  #shownHops: LiveChordFigureState['hops'] = []

  constructor(settings: LiveSettings<LiveChordSetting>, seed: number) {
    super(settings, seed)
    this.#kernel = new LiveKernel(chordProtocol, this.#scenario(), {
      delayOfMessage: (message, from, to, delay_us) => {
        this.#countMessage(message, from, to)
        return delay_us
      },
      delayOfTimer: (timer, node, delay_us) => (isPeriodic(timer) ? delay_us * this.slowdownOf(node) : delay_us),
      onOperationStarted: (id, operation) => {
        const { key } = operation as ChordOperation
        this.#lookups.set(id, { key, started_us: this.#kernel.now_us, ownerAtStart: this.#ownerOf(key) })
      },
      onOperationReturned: (id, result) => this.#onReturned(id, result as DhtLookupResult),
    })
    this.#kernel.start()
    this.repeat(
      () => 1 / LOOKUPS_PER_SECOND,
      () => this.#lookUp(),
    )
    this.atRate(
      () => this.settings.churn / 60,
      () => this.#churn(),
    )
    this.repeat(
      () => REJOIN_INTERVAL_s,
      () => this.#cleanUp(),
    )
  }

  figure(): LiveChordFigureState {
    const members = this.#members()
    const known = new Set(members.map((id) => this.#stateOf(id).successor))
    const pointers = members.map((id) => [id, this.#stateOf(id).successor as DhtId] as const)
    const shown = new Set(this.nodeIds().map(Number))
    return {
      joining: this.#liveNodes().filter((id) => !known.has(id) && !this.#isBehindCrashedNode(id, members)),
      outdated: pointers.filter(([, to], i) => shown.has(to) && to !== members[(i + 1) % members.length]),
      hops: this.#shownHops.filter((hop) => hop.every((id) => shown.has(id))),
    }
  }

  /** Lists the live nodes, and the crashed nodes that are still a node's successor. */
  protected nodeIds(): readonly string[] {
    const successors = this.#members().map((id) => this.#stateOf(id).successor as DhtId)
    const existing = successors.filter((id) => this.#kernel.status(id) !== undefined)
    return sortIdsAscending(new Set([...this.#liveNodes(), ...existing, ...this.#crashedByUser])).map(String)
  }

  protected runProtocolUntil(time_s: number): void {
    this.#kernel.runUntil(time_s)
  }

  protected onSettingsChanged(before: LiveSettings<LiveChordSetting>): void {
    this.#kernel.reconfigure(this.#scenario())
    if (before.period !== this.settings.period || before.fingers !== this.settings.fingers)
      this.#restartMaintenance(() => true)
  }

  protected onConditionChanged(name: string, before: LiveNodeCondition): void {
    const node = Number(name)
    const action = this.crashOrRecovery(name, before)
    this.#crashedByUser.delete(node)
    if (action === 'recover') this.#join(node)
    else if (action === undefined) this.#restartMaintenance((other) => other === node)
    else {
      this.#kernel.perform({ do: 'crash', node })
      if (!this.#isChurning) this.#crashedByUser.add(node)
    }
  }

  #scenario(): LiveScenarioDraft {
    const period_ms = this.settings.period * 1000
    return {
      title: 'Live Chord',
      seed: this.seed,
      config: {
        bits: LIVE_CHORD_BITS,
        nodes: { count: LIVE_CHORD_NODE_COUNT, placement: 'random' },
        successors: LIVE_CHORD_SUCCESSOR_COUNT,
        variant: 'corrected',
        routing: 'finger',
        maintenance: { stabilize_ms: period_ms, fixFingers_ms: period_ms * this.settings.fingers },
      },
    }
  }

  #stateOf(id: DhtId): ChordState {
    return this.#kernel.state(id) as ChordState
  }

  #liveNodes(): DhtId[] {
    return sortIdsAscending((this.#kernel.addresses as DhtId[]).filter((id) => isNodeUp(this.#kernel, id)))
  }

  /** Returns the live nodes that have found their successor. */
  #members(): DhtId[] {
    return this.#liveNodes().filter((id) => this.#stateOf(id).successor !== null)
  }

  #ownerOf(key: DhtId): DhtId | undefined {
    for (let offset = 0; offset < ID_COUNT; offset++) {
      const id = (key + offset) % ID_COUNT
      if (isNodeUp(this.#kernel, id) && this.#stateOf(id).successor !== null) return id
    }
    return undefined
  }

  /** Whether a node is the first live entry in another node's successor list, so that lookups already reach it. */
  #isBehindCrashedNode(id: DhtId, members: readonly DhtId[]): boolean {
    return members.some((member) => this.#liveSuccessorOf(member) === id)
  }

  #liveSuccessorOf(id: DhtId): DhtId | undefined {
    return successorListOf(this.#stateOf(id)).find((successor) => isNodeUp(this.#kernel, successor))
  }

  /** Spreads the next rounds over the new period, so that a shorter period takes effect at once. */
  #restartMaintenance(isAffected: (node: Address) => boolean): void {
    this.#kernel.restartTimers((timer, node) =>
      isPeriodic(timer) && isAffected(node)
        ? secondsToMicroseconds(
            this.randomBetween(0, this.settings.period * (timer.kind === 'fixFingers' ? this.settings.fingers : 1)),
          )
        : undefined,
    )
  }

  #lookUp(): void {
    const from = this.pick(this.#members())
    if (from !== undefined) this.#kernel.perform({ do: 'lookup', from, key: this.random.below(ID_COUNT) })
  }

  /** Alternates between a join and a crash, so that the ring keeps its size. */
  #churn(): void {
    this.#isChurning = true
    if (this.#isJoinNext) {
      const taken = new Set([
        ...this.nodeIds().map(Number),
        ...this.#members().flatMap((id) => this.#stateOf(id).backups),
      ])
      const node = this.pick(range(ID_COUNT).filter((id) => !taken.has(id))) as DhtId
      if (this.conditionOf(String(node)) === 'down') this.setCondition(String(node), 'up')
      else this.#join(node)
    } else {
      const node = this.pickNode('up')
      if (node !== undefined) this.setCondition(node, 'down')
    }
    this.#isJoinNext = !this.#isJoinNext
    this.#isChurning = false
  }

  #join(node: DhtId): void {
    const via = this.pick(this.#members().filter((id) => id !== node && this.#liveSuccessorOf(id) !== undefined))
    this.#kernel.perform(via === undefined ? { do: 'create', node } : { do: 'join', node, via })
  }

  /** Chord cannot repair a node whose whole successor list has crashed, or whose join has failed. Such nodes rejoin. */
  #cleanUp(): void {
    for (const id of this.#liveNodes()) if (this.#liveSuccessorOf(id) === undefined) this.#join(id)
    for (const [id, { started_us }] of this.#lookups)
      if (this.#kernel.now_us - started_us > FORGET_LOOKUP_us) this.#lookups.delete(id)
  }

  #countMessage(message: ChordMessage, from: Address, to: Address): void {
    const query = 'query' in message ? message.query : undefined
    // An acknowledgment does not say which query it belongs to, so acknowledgments are not counted.
    if (message.kind === 'ack') return
    if (query?.do !== 'lookup') return this.measure('maintenance', 1)
    if (message.kind !== 'query' || ++this.#hopCount % HOPS_PER_TRIP !== 0) return
    const kind = isNodeUp(this.#kernel, to) ? 'request' : 'lost'
    this.showTrip({ from: String(from), to: String(to), kind, duration_ms: 1000, label: formatChordQueryLabel(query) })
    this.#shownHops = [...this.#shownHops.slice(1 - SHOWN_HOP_COUNT), [from as DhtId, to as DhtId]]
  }

  #onReturned(id: OperationId, { owner: reached, path }: DhtLookupResult): void {
    const lookup = this.#lookups.get(id)
    if (lookup === undefined) return
    this.#lookups.delete(id)
    const owner = this.#ownerOf(lookup.key)
    const isCorrect = reached === owner || reached === lookup.ownerAtStart
    this.measure('correct', isCorrect)
    if (reached === null) return
    this.measure('hops', path.length - 1)
    const predecessor = path.at(-2)
    if (!isCorrect && owner !== undefined && predecessor !== undefined && inOpenInterval(owner, predecessor, reached))
      this.#reportWrongLookup(lookup.key, owner, reached)
  }

  /** Rebuilds the lookup on a smaller ring, in which the key's owner has joined but its predecessor does not know yet. */
  #reportWrongLookup(key: DhtId, owner: DhtId, reached: DhtId): void {
    // In the replay, the key, its owner and the next node must not cover each other.
    if ((owner - key + ID_COUNT) % ID_COUNT < 4 || (reached - owner + ID_COUNT) % ID_COUNT < 7) return
    // Leave out the nodes near the key, so that the figure has space for the nodes that matter.
    const distanceToKey = (id: DhtId) => (key - id + ID_COUNT) % ID_COUNT
    const distant = this.#members().filter((id) => inOpenInterval(distanceToKey(id), ID_COUNT / 10, (3 * ID_COUNT) / 4))
    const others = sampleEvenly(sort(distant, distanceToKey), 5)
    const [predecessor] = others
    const nodes = sortIdsAscending(distinctItems([reached, ...others]))
    if (predecessor === undefined || nodes.includes(owner) || findKeyOwner(key, nodes) !== reached) return
    this.incident = {
      at_s: this.now_s,
      label: `wrong: key ${key}`,
      text: `Key ${key} belongs to node ${owner}, but the lookup ended at node ${reached}.`,
      scenario: toLiveScenarioFile('chord', {
        title: 'A wrong lookup, replayed with fewer nodes for clarity',
        config: { bits: LIVE_CHORD_BITS, nodes, keys: { [key]: `V${key}` }, variant: 'corrected', successors: 2 },
        actions: [
          { do: 'join', node: owner, via: predecessor },
          { do: 'stabilize', node: owner },
          { do: 'get', from: predecessor, key },
        ],
      }),
    }
  }
}

const isPeriodic = ({ kind }: ChordTimer) => kind === 'stabilize' || kind === 'fixFingers'
