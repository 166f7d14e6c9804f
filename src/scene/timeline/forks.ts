/** The data needed to lay out a branch: its id, and the step at which it forks from its parent. */
export interface BranchWithOrigin {
  readonly id: number
  readonly origin: { readonly parent: number; readonly action: { readonly at_step?: number } } | undefined
}

/** A step of the current branch at which other branches, or the current branch itself, begin. */
export interface ForkPoint {
  readonly step: number
  /** The branches that begin here. */
  readonly branches: readonly number[]
}

/**
 * Returns the steps at which branches fork off the branch `current`, in order. This includes forks in the early steps
 * that `current` shares with its ancestors.
 */
export function findForkPoints(branches: readonly BranchWithOrigin[], current: number): ForkPoint[] {
  const sharedUntil = new Map<number, number>()
  let until = Number.POSITIVE_INFINITY
  for (let branch = branches[current]; branch !== undefined; ) {
    sharedUntil.set(branch.id, until)
    if (branch.origin === undefined) break
    until = Math.min(until, forkStep(branch))
    branch = branches[branch.origin.parent]
  }
  const found = new Map<number, number[]>()
  for (const branch of branches) {
    if (branch.origin === undefined) continue
    const step = forkStep(branch)
    if (step > (sharedUntil.get(branch.origin.parent) ?? -1)) continue
    found.set(step, [...(found.get(step) ?? []), branch.id])
  }
  return [...found].map(([step, ids]) => ({ step, branches: ids })).sort((a, b) => a.step - b.step)
}

/** A branch as one row of a tree view. */
export interface BranchRow {
  readonly id: number
  /** The number of ancestors. */
  readonly depth: number
}

/** Returns the branches in depth-first order, with siblings in order of creation. */
export function branchTreeRows(branches: readonly BranchWithOrigin[]): BranchRow[] {
  const children = new Map<number | undefined, number[]>()
  for (const { id, origin } of branches) {
    const siblings = children.get(origin?.parent)
    if (siblings) siblings.push(id)
    else children.set(origin?.parent, [id])
  }
  const rows: BranchRow[] = []
  const visit = (id: number, depth: number) => {
    rows.push({ id, depth })
    for (const child of children.get(id) ?? []) visit(child, depth + 1)
  }
  for (const id of children.get(undefined) ?? []) visit(id, 0)
  return rows
}

function forkStep({ origin }: BranchWithOrigin): number {
  return origin?.action.at_step ?? 0
}
