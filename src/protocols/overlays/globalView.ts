import type { RunningWorld, World } from '../../engine/kernel/world.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import type { DhtId } from '../dht/identifiers.ts'
import type { OverlayAlgorithm, OverlayGroundTruth, RoutingTableInvariantName } from './overlay.ts'
import { OVERLAYS_BY_NAME } from './overlaysByName.ts'
import { getKeysStoredOnOverlayNode, type OverlayNodeState, type OverlayStoredValue } from './peer.ts'
import type { OverlaySettings } from './settings.ts'

type OverlayNodeInvariantName = RoutingTableInvariantName | 'NoDeadEntries'

interface KeyStatus {
  /** Whether any member stores a key. */
  readonly hasKeys: boolean
  /**
   * The members that store a value that a get would not find. The key's owner has neither this value nor a newer one.
   * In Tapestry, the owner also has no pointer to the member.
   */
  readonly misplacedKeyHolders: readonly DhtId[]
  /** The members that should hold a replica of a key, but lack its latest value. */
  readonly missingReplicas: readonly DhtId[]
  /** The crashed or non-member nodes that hold a key that no live member has. */
  readonly lostKeyHolders: readonly DhtId[]
}

/** A global view of all live members, for checking invariants. It updates incrementally as a run proceeds. */
export class GlobalViewOfOverlay {
  readonly overlay: OverlayAlgorithm<OverlayNodeState>
  readonly world: World<OverlayNodeState>
  readonly #rules: OverlaySettings
  /** Shallow copies of the node states, because the simulation mutates states in place. */
  readonly #members = new Map<DhtId, OverlayNodeState>()
  #groundTruth: OverlayGroundTruth<OverlayNodeState> | undefined
  readonly #violators = new Map<OverlayNodeInvariantName, Set<DhtId>>()
  #unchecked: Set<DhtId> | 'all' = 'all'
  #keyStatus: KeyStatus | undefined
  #steps: number

  /** @param steps The number of steps that the world has already run. Only needed if `catchUp` will be called. */
  constructor(world: World<OverlayNodeState>, steps = 0) {
    this.world = world
    this.#steps = steps
    this.#rules = (world.state(world.addresses[0] as DhtId) as OverlayNodeState).rules
    this.overlay = OVERLAYS_BY_NAME[this.#rules.overlay]
    for (const id of world.addresses) this.#refreshNode(id as DhtId)
  }

  /** Reads again the states of the nodes that have taken a step since the last call. */
  catchUp(world: RunningWorld<OverlayNodeState>): this {
    for (const id of world.touchedSince(this.#steps)) this.#refreshNode(id as DhtId)
    this.#steps = world.steps
    return this
  }

  #refreshNode(id: DhtId): void {
    const { overlay } = this
    const before = this.#members.get(id)
    const state = this.world.state(id)
    const now = isNodeUp(this.world, id) && state?.isMember ? state : undefined
    if (now !== undefined) this.#members.set(id, { ...now })
    else if (!this.#members.delete(id)) return
    if (
      now === undefined ||
      before === undefined ||
      overlay.groundTruthInput?.(before) !== overlay.groundTruthInput?.(now)
    ) {
      this.#groundTruth = undefined
      this.#keyStatus = undefined
      this.#unchecked = 'all'
      return
    }
    if (this.#unchecked !== 'all') this.#unchecked.add(id)
    if (before.keys !== now.keys || overlay.pointers?.(before) !== overlay.pointers?.(now)) this.#keyStatus = undefined
  }

  get members(): ReadonlyMap<DhtId, OverlayNodeState> {
    return this.#members
  }

  get groundTruth(): OverlayGroundTruth<OverlayNodeState> {
    this.#groundTruth ??= this.overlay.groundTruth(this.#members, this.#rules)
    return this.#groundTruth
  }

  /** Returns the members that violate a property. */
  violatorsOf(property: OverlayNodeInvariantName): ReadonlySet<DhtId> {
    if (this.#unchecked === 'all') this.#violators.clear()
    for (const id of this.#unchecked === 'all' ? this.#members.keys() : this.#unchecked) {
      const n = this.#members.get(id) as OverlayNodeState
      const hasDeadContact = this.overlay.contacts(n).some((other) => !this.#members.has(other))
      for (const nodes of this.#violators.values()) nodes.delete(id)
      for (const found of [...this.groundTruth.violationsAt(n, id), hasDeadContact && ('NoDeadEntries' as const)]) {
        if (found !== false) this.#violators.set(found, (this.#violators.get(found) ?? new Set<DhtId>()).add(id))
      }
    }
    this.#unchecked = new Set()
    return this.#violators.get(property) ?? new Set()
  }

  get keyStatus(): KeyStatus {
    if (this.#keyStatus !== undefined) return this.#keyStatus
    const holders = [...this.#members].filter(([, n]) => getKeysStoredOnOverlayNode(n).length > 0)
    const misplacedKeyHolders = holders.flatMap(([id, n]) =>
      getKeysStoredOnOverlayNode(n).every((key) => this.#isKnownToOwner(key, n, id)) ? [] : [id],
    )
    const held = new Set(holders.flatMap(([, n]) => getKeysStoredOnOverlayNode(n)))
    const lostKeyHolders = (this.world.addresses as readonly DhtId[]).filter(
      (id) =>
        !this.#members.has(id) &&
        getKeysStoredOnOverlayNode(this.world.state(id) as OverlayNodeState).some((key) => !held.has(key)),
    )
    this.#keyStatus = {
      hasKeys: holders.length > 0,
      misplacedKeyHolders,
      missingReplicas: this.#findMissingReplicas(),
      lostKeyHolders,
    }
    return this.#keyStatus
  }

  #findMissingReplicas(): DhtId[] {
    const { holdersOf } = this.groundTruth
    if (holdersOf === undefined) return []
    const latestVersions = new Map<DhtId, number>()
    for (const n of this.#members.values())
      for (const key of getKeysStoredOnOverlayNode(n))
        latestVersions.set(key, Math.max(latestVersions.get(key) ?? 0, (n.keys[key] as OverlayStoredValue).version))
    return [...latestVersions].flatMap(([key, version]) =>
      holdersOf(key).filter((id) => this.#members.get(id)?.keys[key]?.version !== version),
    )
  }

  #isKnownToOwner(key: DhtId, n: OverlayNodeState, holder: DhtId): boolean {
    const owner = this.#members.get(this.groundTruth.ownerOf(key) ?? -1)
    if (owner === undefined) return false
    return (
      (owner.keys[key]?.version ?? -1) >= (n.keys[key] as OverlayStoredValue).version ||
      this.overlay.pointers?.(owner)[key]?.includes(holder) === true
    )
  }
}

const viewsByWorld = new WeakMap<RunningWorld<OverlayNodeState>, GlobalViewOfOverlay>()

/** Returns the up-to-date global view of a running world. The view is cached per world. */
export function getOverlayGlobalView(world: RunningWorld<OverlayNodeState>): GlobalViewOfOverlay {
  const view = viewsByWorld.get(world)?.catchUp(world) ?? new GlobalViewOfOverlay(world, world.steps)
  viewsByWorld.set(world, view)
  return view
}
