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
  readonly strays: readonly Id[]
  /** The members that should hold a replica of a key, but lack its latest value. */
  readonly missingReplicas: readonly Id[]
  /** The crashed or non-member nodes that hold a key that no live member has. */
  readonly missed: readonly Id[]
}

/** A global view of all live members, for checking invariants. It updates incrementally as a run proceeds. */
export class Census {
  readonly overlay: Overlay<Peer>
  readonly world: World<Peer>
  readonly #rules: Rules
  /** Shallow copies of the node states, because the simulation mutates states in place. */
  readonly #members = new Map<Id, Peer>()
  #truth: Truth<Peer> | undefined
  readonly #faulty = new Map<NodeProperty, Set<Id>>()
  #unjudged: Set<Id> | 'all' = 'all'
  #stored: Stored | undefined
  #steps: number

  /** @param steps The number of steps that the world has already run. Only needed if `catchUp` will be called. */
  constructor(world: World<Peer>, steps = 0) {
    this.world = world
    this.#steps = steps
    this.#rules = (world.state(world.addresses[0] as Id) as Peer).rules
    this.overlay = OVERLAYS[this.#rules.overlay]
    for (const id of world.addresses) this.#look(id as Id)
  }

  /** Refreshes the nodes that have acted since the last update. */
  catchUp(world: LiveWorld<Peer>): this {
    for (const id of world.touchedSince(this.#steps)) this.#look(id as Id)
    this.#steps = world.steps
    return this
  }

  #look(id: Id): void {
    const { overlay } = this
    const before = this.#members.get(id)
    const state = this.world.state(id)
    const now = this.world.status(id) === 'up' && state?.isMember ? state : undefined
    if (now !== undefined) this.#members.set(id, { ...now })
    else if (!this.#members.delete(id)) return
    if (now === undefined || before === undefined || overlay.basis?.(before) !== overlay.basis?.(now)) {
      this.#truth = undefined
      this.#stored = undefined
      this.#unjudged = 'all'
      return
    }
    if (this.#unjudged !== 'all') this.#unjudged.add(id)
    if (before.keys !== now.keys || overlay.pointers?.(before) !== overlay.pointers?.(now)) this.#stored = undefined
  }

  get members(): ReadonlyMap<Id, Peer> {
    return this.#members
  }

  get truth(): Truth<Peer> {
    this.#truth ??= this.overlay.truth(this.#members, this.#rules)
    return this.#truth
  }

  /** Returns the members that violate a property. */
  faulty(property: NodeProperty): ReadonlySet<Id> {
    if (this.#unjudged === 'all') this.#faulty.clear()
    for (const id of this.#unjudged === 'all' ? this.#members.keys() : this.#unjudged) {
      const n = this.#members.get(id) as Peer
      const knowsDead = this.overlay.contacts(n).some((other) => !this.#members.has(other))
      for (const nodes of this.#faulty.values()) nodes.delete(id)
      for (const found of [...this.truth.faultsAt(n, id), knowsDead && ('NoDeadEntries' as const)]) {
        if (found !== false) this.#faulty.set(found, (this.#faulty.get(found) ?? new Set<Id>()).add(id))
      }
    }
    this.#unjudged = new Set()
    return this.#faulty.get(property) ?? new Set()
  }

  get stored(): Stored {
    if (this.#stored !== undefined) return this.#stored
    const holders = [...this.#members].filter(([, n]) => storedKeys(n).length > 0)
    const strays = holders.flatMap(([id, n]) => (storedKeys(n).every((key) => this.#isFound(key, n, id)) ? [] : [id]))
    const held = new Set(holders.flatMap(([, n]) => storedKeys(n)))
    const missed = (this.world.addresses as readonly Id[]).filter(
      (id) => !this.#members.has(id) && storedKeys(this.world.state(id) as Peer).some((key) => !held.has(key)),
    )
    this.#stored = {
      hasKeys: holders.length > 0,
      strays,
      missingReplicas: this.#findMissingReplicas(),
      missed,
    }
    return this.#stored
  }

  #findMissingReplicas(): Id[] {
    const { holdersOf } = this.truth
    if (holdersOf === undefined) return []
    const latestVersions = new Map<Id, number>()
    for (const n of this.#members.values())
      for (const key of storedKeys(n))
        latestVersions.set(key, Math.max(latestVersions.get(key) ?? 0, (n.keys[key] as Item).version))
    return [...latestVersions].flatMap(([key, version]) =>
      holdersOf(key).filter((id) => this.#members.get(id)?.keys[key]?.version !== version),
    )
  }

  #isFound(key: Id, n: Peer, holder: Id): boolean {
    const owner = this.#members.get(this.truth.ownerOf(key) ?? -1)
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
