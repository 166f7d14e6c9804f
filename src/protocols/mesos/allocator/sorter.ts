import { distinctItems } from '../../../engine/text/collections.ts'
import { getOrCompute } from '../../collections.ts'
import { addResources, NO_RESOURCES, type Resources } from '../resources.ts'
import { type AllocationModule, dominantShare, type FrameworkShare, type RankedFrameworkOrRole } from './modules.ts'

/** The sorter's input for one framework. */
export interface FrameworkToRank {
  readonly framework: string
  /** The framework's role. `a/b` is a role nested in the role `a`. */
  readonly role: string
  /**
   * The top-level role that contains the framework. This role's quota always applies, even if the `priority` allocator
   * ranks the frameworks without regard to their roles.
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

/** Returns the sorter's input for a framework in the default role that has not received any resources yet. */
export function createEmptyFrameworkToRank(framework: string, weight: number, rank: number): FrameworkToRank {
  return { framework, role: '*', topRole: '*', weight, allocated: NO_RESOURCES, allocations: 0, rank }
}

/** A node of the sorter's tree: a role or a framework. Its totals include all its descendants. */
interface SorterNode extends RankedFrameworkOrRole {
  readonly parent: SorterNode | undefined
  readonly rank: number
  allocated: Resources
  allocations: number
  /** The sort key. The sibling with the smallest key gets the next offer. */
  figure: number
  /** The subroles or frameworks of a role, sorted so that the first child gets the next offer. */
  readonly children: SorterNode[]
  /** True for a framework, false for a role. */
  readonly isFramework: boolean
}

/** A top-level role and the total resources of its frameworks. */
export interface TopLevelRoleAllocation {
  readonly name: string
  allocated: Resources
}

/**
 * Why the framework `first` ranks above the framework `second`. If they belong to different roles, the two roles are
 * compared instead. `by` is the criterion that decides: the sort key (`figure`), the number of allocations, or the
 * name.
 */
export interface RankingReason {
  readonly by: 'figure' | 'allocations' | 'name'
  readonly first: RankedFrameworkOrRole
  readonly second: RankedFrameworkOrRole
}

/**
 * Maintains the order in which roles, and the frameworks within each role, are offered resources. Siblings are kept
 * sorted, so an allocation needs only a binary search on each level instead of a full sort.
 */
export class AllocationSorter {
  readonly #module: AllocationModule
  readonly #total: Resources
  readonly #root: SorterNode
  readonly #roles = new Map<string, SorterNode>()
  readonly #frameworks = new Map<string, SorterNode>()
  readonly topLevelRoles: readonly TopLevelRoleAllocation[]
  /** The top-level role of each framework, by framework name. */
  readonly #topLevelRoleOf = new Map<string, TopLevelRoleAllocation>()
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
    this.#root = createNode('', undefined, 1, 0)
    for (const { role } of claims) this.#role(role, weightOf)
    const topRoles = new Map<string, TopLevelRoleAllocation>()
    for (const claim of claims) {
      const topRole = getOrCompute(topRoles, claim.topRole, () => ({ name: claim.topRole, allocated: NO_RESOURCES }))
      topRole.allocated = addResources(topRole.allocated, claim.allocated)
      this.#topLevelRoleOf.set(claim.framework, topRole)
      const role = this.#role(claim.role, weightOf)
      // A role can contain both subroles and frameworks. Its frameworks are then grouped in an extra subrole named ".",
      // so that they compete as one group with the real subroles.
      const hasRoles = role.children.some(({ isFramework }) => !isFramework)
      const parent = hasRoles ? this.#role(`${claim.role}/.`, () => 1) : role
      const node = createNode(claim.framework, parent, claim.weight, claim.rank, true)
      this.#frameworks.set(claim.framework, node)
      for (let one: SorterNode | undefined = node; one !== undefined; one = one.parent) {
        one.allocated = addResources(one.allocated, claim.allocated)
        one.allocations += claim.allocations
      }
    }
    this.topLevelRoles = [...topRoles.values()]
    this.#sort(this.#root)
  }

  /** Returns the frameworks in allocation order, except that the frameworks of one top-level role stay together. */
  orderByRole(): string[] {
    const order = [...this.order()]
    const roles = order.map((framework) => this.topLevelRoleOf(framework))
    return distinctItems(roles).flatMap((role) => order.filter((_, i) => roles[i] === role))
  }

  topLevelRoleOf(framework: string): TopLevelRoleAllocation {
    return this.#topLevelRoleOf.get(framework) as TopLevelRoleAllocation
  }

  /**
   * Yields all frameworks, or those under `from`, in allocation order. Do not call `charge` while iterating; copy the
   * result first.
   */
  *order(from: SorterNode = this.#root): Generator<string> {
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
    let node = this.#frameworks.get(framework) as SorterNode
    while (node.parent !== undefined) {
      const { children } = node.parent
      node.allocated = addResources(node.allocated, resources)
      node.allocations++
      node.figure = this.#sortKeyOf(node)
      this.#reinsert(children, node)
      node = node.parent
    }
  }

  /** Returns the current shares of all frameworks, in allocation order. */
  shares(from = this.#root, roles: readonly RankedFrameworkOrRole[] = []): FrameworkShare[] {
    return from.children.flatMap((child) => {
      const { name, allocated, figure, weight, allocations } = child
      if (!child.isFramework) return this.shares(child, [...roles, { name, figure, weight, allocations }])
      return {
        framework: name,
        allocated,
        ...dominantShare(allocated, this.#total),
        figure,
        weight,
        allocations,
        roles,
      }
    })
  }

  /**
   * Returns why `first` ranks above `second`. If they belong to different roles, compares the highest roles that
   * differ.
   */
  precedence(first: string, second: string): RankingReason {
    const [a, b] = [this.#pathTo(first), this.#pathTo(second)]
    const level = a.findIndex((one, i) => one !== b[i])
    const [x, y] = [a, b].map((path) => {
      const { name, figure, allocations, weight } = path[level] as SorterNode
      return { name, figure, allocations, weight }
    }) as [RankedFrameworkOrRole, RankedFrameworkOrRole]
    const by = x.figure !== y.figure ? 'figure' : x.allocations !== y.allocations ? 'allocations' : 'name'
    return { by, first: x, second: y }
  }

  /** Returns the path from the root of the tree down to the framework. */
  #pathTo(framework: string): SorterNode[] {
    const path: SorterNode[] = []
    for (let node = this.#frameworks.get(framework); node !== undefined; node = node.parent) path.unshift(node)
    return path
  }

  /** Returns the node of a role such as `a/b`. If the role or its parent roles are not in the tree yet, adds them. */
  #role(path: string, weightOf: (role: string) => number): SorterNode {
    const known = this.#roles.get(path)
    if (known !== undefined) return known
    const lastSlash = path.lastIndexOf('/')
    const parent = lastSlash < 0 ? this.#root : this.#role(path.slice(0, lastSlash), weightOf)
    const node = createNode(path, parent, weightOf(path), 0)
    this.#roles.set(path, node)
    return node
  }

  #sortKeyOf(one: SorterNode): number {
    return this.#module.sortKey(one.allocated, one.weight, one.rank, this.#total)
  }

  #sort(from: SorterNode): void {
    for (const child of from.children) {
      this.#sort(child)
      child.figure = this.#sortKeyOf(child)
    }
    from.children.sort((a, b) => this.#compare(a, b))
  }

  /** Orders by sort key, then by number of allocations, then by name, like the Mesos sorter. */
  #compare(a: SorterNode, b: SorterNode): number {
    this.comparisons++
    return a.figure - b.figure || a.allocations - b.allocations || (a.name < b.name ? -1 : 1)
  }

  /** Moves a framework or role to its new position among its siblings, after its sort key has changed. */
  #reinsert(siblings: SorterNode[], moved: SorterNode): void {
    if (siblings.length === 1) return
    siblings.splice(siblings.indexOf(moved), 1)
    let [from, to] = [0, siblings.length]
    while (from < to) {
      const middle = (from + to) >> 1
      if (this.#compare(siblings[middle] as SorterNode, moved) < 0) from = middle + 1
      else to = middle
    }
    siblings.splice(from, 0, moved)
  }
}

function createNode(
  name: string,
  parent: SorterNode | undefined,
  weight: number,
  rank: number,
  isFramework = false,
): SorterNode {
  const counts = { allocated: NO_RESOURCES, allocations: 0, figure: 0 }
  const node = { name, parent, weight, rank, ...counts, children: [], isFramework }
  parent?.children.push(node)
  return node
}
