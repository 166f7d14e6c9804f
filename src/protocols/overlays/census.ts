import type { LiveWorld, World } from '../../engine/kernel/world.ts'
import type { Id } from '../dht/identifiers.ts'
import { OVERLAYS } from './byName.ts'
import type { Overlay, TableProperty, Truth } from './overlay.ts'
import { type Item, type Peer, storedKeys } from './peer.ts'
import type { Rules } from './rules.ts'

export type NodeProperty = TableProperty | 'NoDeadEntries'

interface Stored {
  /** Whether any member stores a key. */
  readonly hasKeys: boolean
  /** The members that store a key whose owner has no pointer to it and has either no value or an older value. */
  readonly misplacedKeyHolders: readonly Id[]
  /** The members that should hold a replica of a key, but lack its latest value. */
  readonly missingReplicas: readonly Id[]
  /** The crashed or non-member nodes that hold a key that no live member has. */
  readonly lostKeyHolders: readonly Id[]
}

/** A global view of all live members, for checking invariants. It updates incrementally as a run proceeds. */
export class Census {
  readonly overlay: Overlay<Peer>
  readonly world: World<Peer>
  readonly #rules: Rules
  /** Shallow copies of the node states, because the simulation mutates states in place. */
  readonly #members = new Map<Id, Peer>()
  #groundTruth: Truth<Peer> | undefined
  readonly #violators = new Map<NodeProperty, Set<Id>>()
  #unchecked: Set<Id> | 'all' = 'all'
  #keyStatus: Stored | undefined
  #steps: number

  /** @param steps The number of steps that the world has already run. Only needed if `catchUp` will be called. */
  constructor(world: World<Peer>, steps = 0) {
    this.world = world
    this.#steps = steps
    this.#rules = (world.state(world.addresses[0] as Id) as Peer).rules
    this.overlay = OVERLAYS[this.#rules.overlay]
    for (const id of world.addresses) this.#refreshNode(id as Id)
  }

  /** Refreshes the nodes that have acted since the last update. */
  catchUp(world: LiveWorld<Peer>): this {
    for (const id of world.touchedSince(this.#steps)) this.#refreshNode(id as Id)
    this.#steps = world.steps
    return this
  }

  #refreshNode(id: Id): void {
    const { overlay } = this
    const before = this.#members.get(id)
    const state = this.world.state(id)
    const now = this.world.status(id) === 'up' && state?.isMember ? state : undefined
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

  get members(): ReadonlyMap<Id, Peer> {
    return this.#members
  }

  get groundTruth(): Truth<Peer> {
    this.#groundTruth ??= this.overlay.groundTruth(this.#members, this.#rules)
    return this.#groundTruth
  }

  /** Returns the members that violate a property. */
  violatorsOf(property: NodeProperty): ReadonlySet<Id> {
    if (this.#unchecked === 'all') this.#violators.clear()
    for (const id of this.#unchecked === 'all' ? this.#members.keys() : this.#unchecked) {
      const n = this.#members.get(id) as Peer
      const knowsDead = this.overlay.contacts(n).some((other) => !this.#members.has(other))
      for (const nodes of this.#violators.values()) nodes.delete(id)
      for (const found of [...this.groundTruth.violationsAt(n, id), knowsDead && ('NoDeadEntries' as const)]) {
        if (found !== false) this.#violators.set(found, (this.#violators.get(found) ?? new Set<Id>()).add(id))
      }
    }
    this.#unchecked = new Set()
    return this.#violators.get(property) ?? new Set()
  }

  get keyStatus(): Stored {
    if (this.#keyStatus !== undefined) return this.#keyStatus
    const holders = [...this.#members].filter(([, n]) => storedKeys(n).length > 0)
    const strays = holders.flatMap(([id, n]) =>
      storedKeys(n).every((key) => this.#isKnownToOwner(key, n, id)) ? [] : [id],
    )
    const held = new Set(holders.flatMap(([, n]) => storedKeys(n)))
    const missed = (this.world.addresses as readonly Id[]).filter(
      (id) => !this.#members.has(id) && storedKeys(this.world.state(id) as Peer).some((key) => !held.has(key)),
    )
    this.#keyStatus = {
      hasKeys: holders.length > 0,
      misplacedKeyHolders: strays,
      missingReplicas: this.#findMissingReplicas(),
      lostKeyHolders: missed,
    }
    return this.#keyStatus
  }

  #findMissingReplicas(): Id[] {
    const { holdersOf } = this.groundTruth
    if (holdersOf === undefined) return []
    const latestVersions = new Map<Id, number>()
    for (const n of this.#members.values())
      for (const key of storedKeys(n))
        latestVersions.set(key, Math.max(latestVersions.get(key) ?? 0, (n.keys[key] as Item).version))
    return [...latestVersions].flatMap(([key, version]) =>
      holdersOf(key).filter((id) => this.#members.get(id)?.keys[key]?.version !== version),
    )
  }

  #isKnownToOwner(key: Id, n: Peer, holder: Id): boolean {
    const owner = this.#members.get(this.groundTruth.ownerOf(key) ?? -1)
    if (owner === undefined) return false
    return (
      (owner.keys[key]?.version ?? -1) >= (n.keys[key] as Item).version ||
      this.overlay.pointers?.(owner)[key]?.includes(holder) === true
    )
  }
}

const followed = new WeakMap<LiveWorld<Peer>, Census>()

/** Returns the up-to-date global view of a running world. The view is cached per world. */
export function censusOf(world: LiveWorld<Peer>): Census {
  const census = followed.get(world)?.catchUp(world) ?? new Census(world, world.steps)
  followed.set(world, census)
  return census
}
