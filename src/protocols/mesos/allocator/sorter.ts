import { addResources, NO_RESOURCES, type Resources } from '../resources.ts'
import { type AllocationCandidate, type AllocationModule, dominantShare, type FrameworkShare } from './modules.ts'

/** The sorter's input for one framework. */
export interface FrameworkToRank {
  readonly framework: string
  /** The framework's role. `a/b` is a role nested in the role `a`. */
  readonly role: string
  /**
   * The top-level role that contains the framework. Its quota applies even with the `priority` allocator, which ignores
   * roles when it ranks frameworks.
   */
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
export interface RoleOrFrameworkNode {
  readonly name: string
  readonly parent: RoleOrFrameworkNode | undefined
  readonly weight: number
  readonly rank: number
  allocated: Resources
  allocations: number
  /** The sort key. The sibling with the smallest key gets the next offer. */
  figure: number
  /** Sorted in allocation order. */
  readonly children: RoleOrFrameworkNode[]
  /** True for a framework, false for a role. */
  readonly isFramework: boolean
}

/** A top-level role and the total resources of its frameworks. */
export interface TopLevelRole {
  readonly name: string
  allocated: Resources
}

/**
 * Why one framework or role ranks above another. `by` names the first criterion in which they differ; `figure` is the
 * sort key.
 */
export interface RankingReason {
  readonly by: 'figure' | 'allocations' | 'name'
  readonly first: RoleOrFrameworkNode
  readonly second: RoleOrFrameworkNode
}

/**
 * Maintains the order in which roles, and the frameworks within each role, are offered resources. Siblings are kept
 * sorted, so an allocation needs only a binary search on each level instead of a full sort.
 */
export class AllocationSorter {
  readonly #module: AllocationModule
  readonly #total: Resources
  readonly #root: RoleOrFrameworkNode
  readonly #frameworks = new Map<string, RoleOrFrameworkNode>()
  readonly topLevelRoles: readonly TopLevelRole[]
  /** The top-level role of each framework, by framework name. */
  readonly #topLevelRoleOf = new Map<string, TopLevelRole>()
  /** Number of sibling comparisons so far, as a measure of the sorting cost. */
  comparisons = 0

  constructor(
    module: AllocationModule,
    claims: readonly FrameworkToRank[],
    weightOf: (role: string) => number,
    total: Resources,
  ) {
    this.#module = module
    this.#total = total
    this.#root = createClient('', undefined, 1, 0)
    const roles = new Map<string, RoleOrFrameworkNode>()
    for (const { role } of claims) this.#role(role, roles, weightOf)
    const topRoles = new Map<string, TopLevelRole>()
    for (const claim of claims) {
      const topRole = topRoles.get(claim.topRole) ?? { name: claim.topRole, allocated: NO_RESOURCES }
      topRoles.set(claim.topRole, topRole)
      topRole.allocated = addResources(topRole.allocated, claim.allocated)
      this.#topLevelRoleOf.set(claim.framework, topRole)
      const role = roles.get(claim.role) as RoleOrFrameworkNode
      // If a role has subroles, its own frameworks go into a virtual subrole "." that competes with the other subroles.
      const hasRoles = role.children.some(({ isFramework }) => !isFramework)
      const parent = hasRoles ? this.#role(`${claim.role}/.`, roles, () => 1) : role
      const client = createClient(claim.framework, parent, claim.weight, claim.rank, true)
      parent.children.push(client)
      this.#frameworks.set(claim.framework, client)
      for (let one: RoleOrFrameworkNode | undefined = client; one !== undefined; one = one.parent) {
        one.allocated = addResources(one.allocated, claim.allocated)
        one.allocations += claim.allocations
      }
    }
    this.topLevelRoles = [...topRoles.values()]
    this.#sort(this.#root)
  }

  /** Returns the top-level roles with their frameworks, both in allocation order. */
  orderByRole(): Map<TopLevelRole, string[]> {
    const ordered = new Map<TopLevelRole, string[]>()
    for (const framework of this.order()) {
      const topRole = this.topLevelRoleOf(framework)
      ordered.set(topRole, [...(ordered.get(topRole) ?? []), framework])
    }
    return ordered
  }

  topLevelRoleOf(framework: string): TopLevelRole {
    return this.#topLevelRoleOf.get(framework) as TopLevelRole
  }

  /**
   * Yields all frameworks, or those under `from`, in allocation order. Do not call `charge` while iterating; copy the
   * result first.
   */
  *order(from: RoleOrFrameworkNode = this.#root): Generator<string> {
    for (const child of from.children) {
      if (child.isFramework) yield child.name
      else yield* this.order(child)
    }
  }

  /**
   * Adds resources to a framework and to the roles that contain it. Their shares grow, so they may come later in the
   * allocation order.
   */
  charge(framework: string, resources: Resources): void {
    const topRole = this.topLevelRoleOf(framework)
    topRole.allocated = addResources(topRole.allocated, resources)
    let client = this.#frameworks.get(framework) as RoleOrFrameworkNode
    while (client.parent !== undefined) {
      const { children } = client.parent
      client.allocated = addResources(client.allocated, resources)
      client.allocations++
      client.figure = this.#sortKeyOf(client)
      this.#reinsert(children, client)
      client = client.parent
    }
  }

  /** Returns the current shares of all frameworks, in allocation order. */
  shares(from: RoleOrFrameworkNode = this.#root, roles: readonly AllocationCandidate[] = []): FrameworkShare[] {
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
  precedence(first: string, second: string): RankingReason {
    const [a, b] = [this.#pathTo(first), this.#pathTo(second)]
    const level = a.findIndex((one, i) => one !== b[i])
    const [x, y] = [a[level] as RoleOrFrameworkNode, b[level] as RoleOrFrameworkNode]
    const by = x.figure !== y.figure ? 'figure' : x.allocations !== y.allocations ? 'allocations' : 'name'
    return { by, first: { ...x }, second: { ...y } }
  }

  /** Returns the path from the root of the tree down to the framework. */
  #pathTo(framework: string): RoleOrFrameworkNode[] {
    const path: RoleOrFrameworkNode[] = []
    for (let client = this.#frameworks.get(framework); client !== undefined; client = client.parent)
      path.unshift(client)
    return path
  }

  #role(
    path: string,
    roles: Map<string, RoleOrFrameworkNode>,
    weightOf: (role: string) => number,
  ): RoleOrFrameworkNode {
    const known = roles.get(path)
    if (known !== undefined) return known
    const lastSlash = path.lastIndexOf('/')
    const parent = lastSlash < 0 ? this.#root : this.#role(path.slice(0, lastSlash), roles, weightOf)
    const client = createClient(path, parent, weightOf(path), 0)
    parent.children.push(client)
    roles.set(path, client)
    return client
  }

  #sortKeyOf(one: RoleOrFrameworkNode): number {
    return this.#module.sortKey(one.allocated, one.weight, one.rank, this.#total)
  }

  #sort(from: RoleOrFrameworkNode): void {
    for (const child of from.children) {
      this.#sort(child)
      child.figure = this.#sortKeyOf(child)
    }
    from.children.sort((a, b) => this.#compare(a, b))
  }

  /** Orders by sort key, then by number of allocations, then by name, like the Mesos sorter. */
  #compare(a: RoleOrFrameworkNode, b: RoleOrFrameworkNode): number {
    this.comparisons++
    return a.figure - b.figure || a.allocations - b.allocations || (a.name < b.name ? -1 : 1)
  }

  /** Moves a framework or role to its new position among its siblings, after its sort key has changed. */
  #reinsert(siblings: RoleOrFrameworkNode[], moved: RoleOrFrameworkNode): void {
    if (siblings.length === 1) return
    siblings.splice(siblings.indexOf(moved), 1)
    let [from, to] = [0, siblings.length]
    while (from < to) {
      const middle = (from + to) >> 1
      if (this.#compare(siblings[middle] as RoleOrFrameworkNode, moved) < 0) from = middle + 1
      else to = middle
    }
    siblings.splice(from, 0, moved)
  }
}

function createClient(
  name: string,
  parent: RoleOrFrameworkNode | undefined,
  weight: number,
  rank: number,
  isFramework = false,
): RoleOrFrameworkNode {
  const counts = { allocated: NO_RESOURCES, allocations: 0, figure: 0 }
  return { name, parent, weight, rank, ...counts, children: [], isFramework }
}
