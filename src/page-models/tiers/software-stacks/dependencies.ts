import { BIG_DATA_COMPONENTS, type BigDataComponent, findBigDataComponent } from './stackComponents.ts'

/** The selected component and the removed components. */
export interface SelectedAndRemovedComponents {
  readonly part: BigDataComponent
  readonly without: readonly BigDataComponent[]
}

/** Returns, for each dependency, the components that can satisfy it. */
export const componentDependencies = ({ needs = [] }: BigDataComponent): readonly (readonly BigDataComponent[])[] =>
  needs.map((ids) => ids.flatMap((id) => findBigDataComponent(id) ?? []))

export function isComponentWorking(part: BigDataComponent, without: readonly BigDataComponent[]): boolean {
  return (
    !without.includes(part) &&
    componentDependencies(part).every((alternatives) =>
      alternatives.some((alternative) => isComponentWorking(alternative, without)),
    )
  )
}

/**
 * Whether `part` uses `base`, directly or through other components. This is also true if `base` is only one of several
 * alternatives.
 */
export function componentDependsOn(part: BigDataComponent, base: BigDataComponent): boolean {
  return componentDependencies(part)
    .flat()
    .some((item) => item === base || componentDependsOn(item, base))
}

/**
 * Returns the components that do the same job in another stack, such as Mesos for Yarn. A component of the generic
 * stack represents a whole layer, such as storage, so every component in that layer is equivalent to it.
 */
export function equivalentComponents({ stack, layer, job }: BigDataComponent): readonly BigDataComponent[] {
  const others = BIG_DATA_COMPONENTS.filter((other) => other.stack !== stack && other.layer === layer)
  return stack === 'generic' ? others : others.filter((other) => job !== undefined && other.job === job)
}

/** Returns the remaining components that no longer work because a dependency was removed. */
export const componentsBrokenByRemoval = (without: readonly BigDataComponent[]): readonly BigDataComponent[] =>
  BIG_DATA_COMPONENTS.filter((part) => !without.includes(part) && !isComponentWorking(part, without))

export type RelationToSelectedComponent = 'gone' | 'stopped' | 'chosen' | 'base' | 'counterpart'

export function getRelationToSelectedComponent(
  other: BigDataComponent,
  { part, without }: SelectedAndRemovedComponents,
): RelationToSelectedComponent | undefined {
  if (!isComponentWorking(other, without)) return without.includes(other) ? 'gone' : 'stopped'
  if (other === part) return 'chosen'
  if (without.includes(part)) return undefined
  if (componentDependsOn(part, other)) return 'base'
  return equivalentComponents(part).includes(other) ? 'counterpart' : undefined
}
