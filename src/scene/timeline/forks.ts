import { ascendingBy, idsOfItems } from '../../engine/text/collections.ts'

/** The data needed to lay out a branch: its id, and the step at which it forks from its parent. */
export interface BranchIdAndParent {
  readonly id: number
  readonly origin: { readonly parent: number; readonly action: { readonly at_step?: number } } | undefined
}

/** A step of the current branch at which other branches, or the current branch itself, begin. */
export interface BranchForkPoint {
  readonly step: number
  /** The branches that begin here. */
  readonly branches: readonly number[]
}

/**
 * Returns the steps at which branches fork off the branch `current`, in order. This includes forks in the early steps
 * that `current` shares with its ancestors.
 */
export function findForkPoints(branches: readonly BranchIdAndParent[], current: number): BranchForkPoint[] {
  const sharedUntil = new Map<number, number>()
  let until = Infinity
  for (let branch = branches[current]; branch !== undefined;) {
    sharedUntil.set(branch.id, until)
    if (branch.origin === undefined) break
    until = Math.min(until, forkStep(branch))
    branch = branches[branch.origin.parent]
  }
  const forking = branches.filter(
    (branch) => branch.origin && forkStep(branch) <= (sharedUntil.get(branch.origin.parent) ?? -1),
  )
  return [...Map.groupBy(forking, forkStep)]
    .map(([step, group]) => ({ step, branches: idsOfItems(group) }))
    .sort(ascendingBy('step'))
}

/** Returns the branches' ids in depth-first order, with siblings in order of creation. */
export function listBranchesDepthFirst(branches: readonly BranchIdAndParent[]): number[] {
  const children = Map.groupBy(branches, ({ origin }) => origin?.parent)
  const idsBelow = (parent: number | undefined): number[] =>
    children.get(parent)?.flatMap(({ id }) => [id, ...idsBelow(id)]) ?? []
  return idsBelow(undefined)
}

function forkStep({ origin }: BranchIdAndParent): number {
  return origin?.action.at_step ?? 0
}
