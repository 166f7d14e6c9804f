import { PARTS, type Part, partOf } from './parts.ts'

/** The selected component and the removed components. */
export interface Place {
  readonly part: Part
  readonly without: readonly Part[]
}

/** Returns, for each dependency, the components that can satisfy it. */
export const needsOf = ({ needs = [] }: Part): readonly (readonly Part[])[] =>
  needs.map((ids) => ids.flatMap((id) => partOf(id) ?? []))

export function works(part: Part, without: readonly Part[]): boolean {
  return !without.includes(part) && needsOf(part).every((any) => any.some((one) => works(one, without)))
}

/** Whether a component can depend on another, directly or indirectly. */
export function standsOn(part: Part, base: Part): boolean {
  return needsOf(part)
    .flat()
    .some((one) => one === base || standsOn(one, base))
}

/**
 * Returns the components with the same job in the other stack. For a generic layer, returns all components in that
 * layer.
 */
export function counterpartsOf({ stack, layer, job }: Part): readonly Part[] {
  const others = PARTS.filter((other) => other.stack !== stack && other.layer === layer)
  return stack === 'generic' ? others : others.filter((other) => job !== undefined && other.job === job)
}

/** Returns the remaining components that no longer work because a dependency was removed. */
export const stopped = (without: readonly Part[]): readonly Part[] =>
  PARTS.filter((part) => !without.includes(part) && !works(part, without))

export type Relation = 'gone' | 'stopped' | 'chosen' | 'base' | 'counterpart'

export function relationOf(other: Part, { part, without }: Place): Relation | undefined {
  if (!works(other, without)) return without.includes(other) ? 'gone' : 'stopped'
  if (other === part) return 'chosen'
  if (without.includes(part)) return undefined
  if (standsOn(part, other)) return 'base'
  return counterpartsOf(part).includes(other) ? 'counterpart' : undefined
}
