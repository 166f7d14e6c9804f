import { NOTHING, plus, type Resources } from '../resources.ts'
import { type AllocationModule, type Candidate, dominantShare, type Standing } from './modules.ts'

/** The sorter's input for one framework. */
export interface Claim {
  readonly framework: string
  /** The framework's role. `a/b` is a role nested in the role `a`. */
  readonly role: string
  /** The top-level role whose quota applies to the framework, even if the allocation order ignores roles. */
  readonly topRole: string
  /** The framework's weight among the frameworks of its role. */
  readonly weight: number
  /** Total resources of the framework's tasks and open offers on all agents. */
  readonly allocated: Resources
  /** Number of allocations that the framework has received so far. */
  readonly allocations: number
  /** The framework's 0-based index in the scenario's list. */
  readonly rank: number
}

/** A node of the sorter's tree: a role or a framework. Its totals include all its descendants. */
export interface Client {
  readonly name: string
  readonly parent: Client | undefined
  readonly weight: number
  readonly rank: number
  allocated: Resources
  allocations: number
  /** The sort key. The sibling with the smallest key gets the next offer. */
  figure: number
  /** Sorted in allocation order. */
  readonly children: Client[]
  /** True for a framework, false for a role. */
  readonly isFramework: boolean
}

/** A top-level role and the total resources of its frameworks. */
export interface Holder {
  readonly name: string
  allocated: Resources
}

/** Why one client ranks above another: `by` names the first criterion in which they differ. */
export interface Precedence {
  readonly by: 'figure' | 'allocations' | 'name'
  readonly first: Client
  readonly second: Client
}

/**
 * Maintains the order in which roles, and the frameworks within each role, are offered resources. Siblings are kept
 * sorted, so an allocation needs only a binary search on each level instead of a full sort.
 */
export class Sorter {
  readonly #module: AllocationModule
  readonly #total: Resources
  readonly #root: Client
  readonly #frameworks = new Map<string, Client>()
  readonly topLevelRoles: readonly Holder[]
  /** The top-level role of each framework, by framework name. */
  readonly #topLevelRoleOf = new Map<string, Holder>()
  /** Number of sibling comparisons so far, as a measure of the sorting cost. */
  comparisons = 0

  constructor(
    module: AllocationModule,
    claims: readonly Claim[],
    weightOf: (role: string) => number,
    total: Resources,
  ) {
    this.#module = module
    this.#total = total
    this.#root = client('', undefined, 1, 0)
    const roles = new Map<string, Client>()
    for (const { role } of claims) this.#role(role, roles, weightOf)
    const holders = new Map<string, Holder>()
    for (const claim of claims) {
      const holder = holders.get(claim.topRole) ?? { name: claim.topRole, allocated: NOTHING }
      holders.set(claim.topRole, holder)
      holder.allocated = plus(holder.allocated, claim.allocated)
      this.#topLevelRoleOf.set(claim.framework, holder)
      const role = roles.get(claim.role) as Client
      // If a role has subroles, its own frameworks go into a virtual subrole "." that competes with the other subroles.
      const hasRoles = role.children.some(({ isFramework }) => !isFramework)
      const parent = hasRoles ? this.#role(`${claim.role}/.`, roles, () => 1) : role
      const own = client(claim.framework, parent, claim.weight, claim.rank, true)
      parent.children.push(own)
      this.#frameworks.set(claim.framework, own)
      for (let one: Client | undefined = own; one !== undefined; one = one.parent) {
        one.allocated = plus(one.allocated, claim.allocated)
        one.allocations += claim.allocations
      }
    }
    this.topLevelRoles = [...holders.values()]
    this.#sort(this.#root)
  }

  /** Returns the top-level roles with their frameworks, both in allocation order. */
  orderByRole(): Map<Holder, string[]> {
    const turn = new Map<Holder, string[]>()
    for (const framework of this.order()) {
      const holder = this.topLevelRoleOf(framework)
      turn.set(holder, [...(turn.get(holder) ?? []), framework])
    }
    return turn
  }

  topLevelRoleOf(framework: string): Holder {
    return this.#topLevelRoleOf.get(framework) as Holder
  }

  /**
   * Yields all frameworks, or those under `from`, in allocation order. Do not call `charge` while iterating; copy the
   * result first.
   */
  *order(from: Client = this.#root): Generator<string> {
    for (const child of from.children) {
      if (child.isFramework) yield child.name
      else yield* this.order(child)
    }
  }

  /** Adds resources to a framework and its roles, which moves them back in the allocation order. */
  charge(framework: string, resources: Resources): void {
    const holder = this.topLevelRoleOf(framework)
    holder.allocated = plus(holder.allocated, resources)
    let own = this.#frameworks.get(framework) as Client
    while (own.parent !== undefined) {
      const { children } = own.parent
      own.allocated = plus(own.allocated, resources)
      own.allocations++
      own.figure = this.#sortKeyOf(own)
      this.#reinsert(children, own)
      own = own.parent
    }
  }

  /** Returns the current shares of all frameworks, in allocation order. */
  shares(from: Client = this.#root, roles: readonly Candidate[] = []): Standing[] {
    return from.children.flatMap((child) => {
      const { name, allocated, figure, weight, allocations } = child
      if (!child.isFramework) return this.shares(child, [...roles, { name, figure, weight, allocations }])
      const { dominant, resource } = dominantShare(allocated, this.#total)
      return { framework: name, allocated, dominant, resource, figure, weight, allocations, roles }
    })
  }

  /**
   * Returns why `first` ranks above `second`. If they belong to different roles, compares the highest roles that
   * differ.
   */
  precedence(first: string, second: string): Precedence {
    const [a, b] = [this.#pathTo(first), this.#pathTo(second)]
    const level = a.findIndex((one, i) => one !== b[i])
    const [x, y] = [a[level] as Client, b[level] as Client]
    const by = x.figure !== y.figure ? 'figure' : x.allocations !== y.allocations ? 'allocations' : 'name'
    return { by, first: { ...x }, second: { ...y } }
  }

  /** Returns the path from the root of the tree down to the framework. */
  #pathTo(framework: string): Client[] {
    const line: Client[] = []
    for (let own = this.#frameworks.get(framework); own !== undefined; own = own.parent) line.unshift(own)
    return line
  }

  #role(path: string, roles: Map<string, Client>, weightOf: (role: string) => number): Client {
    const known = roles.get(path)
    if (known !== undefined) return known
    const cut = path.lastIndexOf('/')
    const parent = cut < 0 ? this.#root : this.#role(path.slice(0, cut), roles, weightOf)
    const own = client(path, parent, weightOf(path), 0)
    parent.children.push(own)
    roles.set(path, own)
    return own
  }

  #sortKeyOf(one: Client): number {
    return this.#module.sortKey(one.allocated, one.weight, one.rank, this.#total)
  }

  #sort(from: Client): void {
    for (const child of from.children) {
      this.#sort(child)
      child.figure = this.#sortKeyOf(child)
    }
    from.children.sort((a, b) => this.#compare(a, b))
  }

  /** Orders by sort key, then by number of allocations, then by name, like the Mesos sorter. */
  #compare(a: Client, b: Client): number {
    this.comparisons++
    return a.figure - b.figure || a.allocations - b.allocations || (a.name < b.name ? -1 : 1)
  }

  /** Moves a client whose sort key has changed to its new position. */
  #reinsert(siblings: Client[], moved: Client): void {
    if (siblings.length === 1) return
    siblings.splice(siblings.indexOf(moved), 1)
    let [from, to] = [0, siblings.length]
    while (from < to) {
      const middle = (from + to) >> 1
      if (this.#compare(siblings[middle] as Client, moved) < 0) from = middle + 1
      else to = middle
    }
    siblings.splice(from, 0, moved)
  }
}

function client(name: string, parent: Client | undefined, weight: number, rank: number, isFramework = false): Client {
  const counts = { allocated: NOTHING, allocations: 0, figure: 0 }
  return { name, parent, weight, rank, ...counts, children: [], isFramework }
}
