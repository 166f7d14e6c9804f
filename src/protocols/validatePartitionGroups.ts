import {
  createExpectedGotError,
  type DocumentPath,
  type ValidationError,
} from '../engine/scenario/createExpectedGotError.ts'

/**
 * Validates the groups of a network partition action.
 *
 * @param expected Returns undefined for a valid node name. For any other name, it returns a description of the valid
 * names, for the error message.
 */
export function validatePartitionGroups<Name>(
  groups: readonly (readonly Name[])[],
  path: DocumentPath,
  expected: (name: Name) => string | undefined,
  known?: Iterable<unknown>,
): ValidationError[] {
  return groups.flatMap((group, g) => {
    const seen = new Set<Name>()
    return group.flatMap((name, i) => {
      const expectation = expected(name) ?? (seen.has(name) ? 'each node at most once per group' : undefined)
      seen.add(name)
      return expectation === undefined ? [] : [createExpectedGotError([...path, g, i], expectation, name, known)]
    })
  })
}
