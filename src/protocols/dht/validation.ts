import {
  createExpectedGotError,
  type DocumentPath,
  type IsValidAtPath,
  type ValidationError,
} from '../../engine/scenario/createExpectedGotError.ts'
import { DownNodeTracker } from '../downNodes.ts'
import { validatePartitionGroups } from '../validatePartitionGroups.ts'
import type { DhtId } from './identifiers.ts'
import type { UnvalidatedScenarioObject } from './nameValidation.ts'

/** Returns an error if `found` is outside an identifier space of this size. */
export function validateIdRange(size: number, path: DocumentPath, found: number): ValidationError[] {
  return found < size ? [] : [createExpectedGotError(path, `an identifier from 0 to ${size - 1}`, found)]
}

/** Checks that the node identifiers are unique and in range. */
export function validateDhtNodes(nodes: readonly DhtId[], size: number): ValidationError[] {
  const seen = new Set<DhtId>()
  return nodes.flatMap((node, i) => {
    const path = ['config', 'nodes', i]
    const errors = validateIdRange(size, path, node)
    if (seen.has(node)) errors.push(createExpectedGotError(path, 'an identifier that is not already in the list', node))
    seen.add(node)
    return errors
  })
}

export function validateDhtKeys(keys: UnvalidatedScenarioObject, size: number, overlayName: string): ValidationError[] {
  const { count } = keys
  if (typeof count !== 'number')
    return Object.keys(keys).flatMap((key) => validateIdRange(size, ['config', 'keys', key], Number(key)))
  return count > size
    ? [
        createExpectedGotError(
          'config.keys.count',
          `at most ${size}, the number of identifiers in the ${overlayName}`,
          count,
        ),
      ]
    : []
}

interface InitialOverlay {
  /** The size of the identifier space. */
  readonly size: number
  /** The initial nodes, or undefined if other errors make them unknown. */
  readonly first: readonly DhtId[] | undefined
  /** The name of the overlay in error messages, such as "ring". */
  readonly whole: string
}

/**
 * Checks the identifiers in a scenario's actions, and follows which nodes are members after each action. A request must
 * start at a member. A node that joins must not be a member already.
 */
export function validateDhtActions(
  actions: readonly UnvalidatedScenarioObject[],
  { size, first, whole }: InitialOverlay,
  isValid: IsValidAtPath,
): ValidationError[] {
  const idErrors = actions.map((action, i) =>
    isValid(['actions', i]) ? validateActionIds(action, i, size) : undefined,
  )
  const errors = idErrors.flatMap((found) => found ?? [])
  if (first === undefined) return errors
  // An action with `at_step` does not run in list order, so validation cannot tell which nodes are members by then.
  const isTracked = (action: UnvalidatedScenarioObject, i: number) =>
    idErrors[i]?.length === 0 && action.at_step === undefined
  const members: Members = {
    present: new Set(first),
    down: new DownNodeTracker(actions.filter((action, i) => !isTracked(action, i)).map((action) => action?.node)),
    joined: new Set(),
  }
  return errors.concat(
    actions.flatMap((action, i) => (isTracked(action, i) ? validateMembership(action, i, members, whole) : [])),
  )
}

function validateActionIds(action: UnvalidatedScenarioObject, index: number, size: number): ValidationError[] {
  const errors: ValidationError[] = []
  const expected = (found: unknown) =>
    typeof found === 'number' && found >= size ? `an identifier from 0 to ${size - 1}` : undefined
  for (const field of ['node', 'via', 'from', 'key']) {
    const expectation = expected(action[field])
    if (expectation !== undefined)
      errors.push(createExpectedGotError(['actions', index, field], expectation, action[field]))
  }
  if (action.do !== 'partition') return errors
  const groups = action.groups as readonly (readonly DhtId[])[]
  return [...errors, ...validatePartitionGroups(groups, ['actions', index, 'groups'], expected)]
}

/** The nodes that are members after the actions that have been validated so far. */
interface Members {
  readonly present: Set<DhtId>
  readonly down: DownNodeTracker
  /** The nodes that joined through an action. They may join again, because the first join may have been lost. */
  readonly joined: Set<DhtId>
}

const ARRIVALS: readonly unknown[] = ['join', 'create', 'recover']
const DEPARTURES: readonly unknown[] = ['crash', 'leave']

function validateMembership(
  action: UnvalidatedScenarioObject,
  index: number,
  { present, down, joined }: Members,
  overlayName: string,
): ValidationError[] {
  const errors: ValidationError[] = []
  const { node } = action
  const isArrival = ARRIVALS.includes(action.do)
  for (const field of ['node', 'via', 'from']) {
    const found = action[field]
    if (typeof found !== 'number') continue
    const path = ['actions', index, field]
    if (field === 'node' && action.do === 'recover') errors.push(...down.recover(found, path))
    else if (down.isUncertain(found)) continue
    else if (field === 'node' && isArrival) {
      if (present.has(found) && !joined.has(found))
        errors.push(createExpectedGotError(path, `a node that is not in the ${overlayName} yet`, found))
    } else if (!present.has(found))
      errors.push(createExpectedGotError(path, `a node that is in the ${overlayName} when this action runs`, found))
  }
  if (action.do === 'failPart') down.crashSomeOf(present)
  for (const id of node === 'all' ? [...present] : [node as DhtId]) {
    if (isArrival) {
      present.add(id)
      if (action.do === 'join') joined.add(id)
      down.markUp(id)
    } else if (DEPARTURES.includes(action.do) && present.delete(id) && action.do !== 'leave') down.crash(id)
  }
  return errors
}
