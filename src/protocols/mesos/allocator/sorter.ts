import { NOTHING, plus, type Resources } from '../resources.ts'
import { type AllocationModule, type Candidate, dominantShare, type Standing } from './modules.ts'

/** What the allocation module knows of a framework that wants resources. */
export interface Claim {
  readonly framework: string
  /** Its role; `a/b` is a role within the role `a`. */
  readonly role: string
  /** The role at the top that it counts to: quotas are given to those, whatever the order goes by. */
  readonly topRole: string
  /** Among the frameworks of its role. */
  readonly weight: number
  /** What its tasks hold and what it is offered, on all agents. */
  readonly allocated: Resources
  /** How many allocations it has received so far. */
  readonly allocations: number
  /** Its place in the scenario's list, from 0. */
  readonly rank: number
}

/** A role, or a framework in one: what it holds with all that is below it, and its place among its siblings. */
export interface Client {
  readonly name: string
  readonly parent: Client | undefined
  readonly weight: number
  readonly rank: number
  allocated: Resources
  allocations: number
  /** What the allocation module goes by: the smallest is next. */
  figure: number
  /** In their order. */
  readonly children: Client[]
  /** Whether it is a framework, and no role. */
  readonly isFramework: boolean
}

/** A role at the top with what its frameworks hold. */
export interface Holder {
  readonly name: string
  allocated: Resources
}

/** Why one client comes before another: the figures differ, or the first tie-break that does decides. */
export interface Precedence {
  readonly by: 'figure' | 'allocations' | 'name'
  readonly first: Client
  readonly second: Client
}

/**
 * The order in which roles, and the frameworks within a role, are offered resources. The siblings of each level are
 * kept sorted, so a charge costs what finding its new place costs, and not another look at everybody.
 */
export class Sorter {
  readonly #module: AllocationModule
  readonly #total: Resources
  readonly #root: Client
  readonly #frameworks = new Map<string, Client>()
  /** The roles at the top. */
  readonly holders: readonly Holder[]
  /** By the names of their frameworks. */
  readonly #holderOf = new Map<string, Holder>()
  /** How often two siblings were compared so far: what the order costs. */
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
      this.#holderOf.set(claim.framework, holder)
      const role = roles.get(claim.role) as Client
      // Frameworks directly in a role that has others below it are a leaf beside those.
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
    this.holders = [...holders.values()]
    this.#sort(this.#root)
  }

  /** The roles at the top, each with its frameworks, the first in turn first. */
  turnByRole(): Map<Holder, string[]> {
    const turn = new Map<Holder, string[]>()
    for (const framework of this.order()) {
      const holder = this.holderOf(framework)
      turn.set(holder, [...(turn.get(holder) ?? []), framework])
    }
    return turn
  }

  /** The role at the top that a framework counts to. */
  holderOf(framework: string): Holder {
    return this.#holderOf.get(framework) as Holder
  }

  /** All frameworks, or those of one role, the first in turn first. Charge only when done with it, or copy it before. */
  *order(from: Client = this.#root): Generator<string> {
    for (const child of from.children) {
      if (child.isFramework) yield child.name
      else yield* this.order(child)
    }
  }

  /** A framework receives resources: it and its roles move back in the order. */
  charge(framework: string, resources: Resources): void {
    const holder = this.holderOf(framework)
    holder.allocated = plus(holder.allocated, resources)
    let own = this.#frameworks.get(framework) as Client
    while (own.parent !== undefined) {
      const { children } = own.parent
      own.allocated = plus(own.allocated, resources)
      own.allocations++
      own.figure = this.#figureOf(own)
      this.#reinsert(children, own)
      own = own.parent
    }
  }

  /** How all frameworks stand now, the first in turn first. */
  standings(from: Client = this.#root, roles: readonly Candidate[] = []): Standing[] {
    return from.children.flatMap((child) => {
      const { name, allocated, figure, weight, allocations } = child
      if (!child.isFramework) return this.standings(child, [...roles, { name, figure, weight, allocations }])
      const { dominant, resource } = dominantShare(allocated, this.#total)
      return { framework: name, allocated, dominant, resource, figure, weight, allocations, roles }
    })
  }

  /** Why one framework comes before another: compares them, or the roles in which they differ. */
  precedence(first: string, second: string): Precedence {
    const [a, b] = [this.#lineOf(first), this.#lineOf(second)]
    const level = a.findIndex((one, i) => one !== b[i])
    const [x, y] = [a[level] as Client, b[level] as Client]
    const by = x.figure !== y.figure ? 'figure' : x.allocations !== y.allocations ? 'allocations' : 'name'
    return { by, first: { ...x }, second: { ...y } }
  }

  /** From the role at the top down to the framework. */
  #lineOf(framework: string): Client[] {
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

  #figureOf(one: Client): number {
    return this.#module.figure(one.allocated, one.weight, one.rank, this.#total)
  }

  #sort(from: Client): void {
    for (const child of from.children) {
      this.#sort(child)
      child.figure = this.#figureOf(child)
    }
    from.children.sort((a, b) => this.#compare(a, b))
  }

  /** The smaller figure; of equals, who has received fewer allocations; then the name, as Mesos' sorter has it. */
  #compare(a: Client, b: Client): number {
    this.comparisons++
    return a.figure - b.figure || a.allocations - b.allocations || (a.name < b.name ? -1 : 1)
  }

  /** Moves a client whose figure has changed to its new place. */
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
