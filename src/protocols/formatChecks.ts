import { isAction } from '../engine/run/commonActions.ts'
import {
  createExpectedGotError,
  type DocumentPath,
  type IsValidAtPath,
  type ValidationError,
} from '../engine/scenario/createExpectedGotError.ts'
import type { ScenarioAction } from '../engine/scenario/scenario.ts'
import { validatePartitionGroups } from './validatePartitionGroups.ts'

/** Returns an error if `count` exceeds `limit`: "expected at most 8 reducers, got 9". */
export function validateAtMost(path: string, limit: number, noun: string, count: number): ValidationError[] {
  return count > limit ? [createExpectedGotError(path, `at most ${limit} ${noun}`, count)] : []
}

/**
 * Returns an error unless `name` is one of the `known` names. The error suggests a known name with similar spelling.
 */
export function validateNameIsKnown(
  path: string | DocumentPath,
  name: unknown,
  known: readonly unknown[],
  expected = `one of ${known.join(', ')}`,
): ValidationError[] {
  return known.includes(name) ? [] : [createExpectedGotError(path, expected, name, known)]
}

/** Checks that an action names only nodes that exist, in its field `node` or in the groups of a network partition. */
export function validateNodesInActionExist(
  action: ScenarioAction,
  path: DocumentPath,
  nodes: readonly unknown[],
  expected = `one of ${nodes.join(', ')}`,
): ValidationError[] {
  if (!isAction(action, 'partition'))
    return action.node === undefined ? [] : validateNameIsKnown([...path, 'node'], action.node, nodes, expected)
  const known = new Set(nodes)
  return validatePartitionGroups(
    action.groups,
    [...path, 'groups'],
    (name) => (known.has(name) ? undefined : expected),
    nodes,
  )
}

/** Returns an error for each item that repeats an earlier item. */
export function validateUnique(
  items: readonly unknown[],
  pathOf: (index: number) => DocumentPath,
  expected: string,
): ValidationError[] {
  const seen = new Set<unknown>()
  return items.flatMap((item, i) => {
    if (seen.has(item)) return createExpectedGotError(pathOf(i), expected, item)
    seen.add(item)
    return []
  })
}

/** Returns each action that passed schema validation, with its position. Only the given lists of actions are read. */
export function actionsAcceptedBySchema<Action extends ScenarioAction = ScenarioAction>(
  document: Readonly<Record<string, unknown>>,
  isValidAt: IsValidAtPath,
  lists: readonly string[] = ['actions'],
) {
  return lists.flatMap((list) =>
    (Array.isArray(document[list]) ? (document[list] as Action[]) : []).flatMap((action, i) =>
      isValidAt([list, i]) ? { action, path: [list, i] as DocumentPath } : [],
    ),
  )
}
