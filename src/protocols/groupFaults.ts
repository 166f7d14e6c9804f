import { type Fault, fault, pathText } from '../engine/scenario/fault.ts'

/**
 * What is wrong with the groups that an action cuts the network into. `expected` says what should stand in place of
 * a name that is none of the nodes.
 */
export function groupFaults<Name>(
  groups: readonly (readonly Name[])[],
  path: readonly (string | number)[],
  expected: (name: Name) => string | undefined,
  known?: Iterable<unknown>,
): Fault[] {
  return groups.flatMap((group, g) => {
    const seen = new Set<Name>()
    return group.flatMap((name, i) => {
      const words = expected(name) ?? (seen.has(name) ? 'each node at most once per group' : undefined)
      seen.add(name)
      return words === undefined ? [] : [fault(pathText([...path, g, i]), words, name, known)]
    })
  })
}
