import { formatDocumentPath, type ValidationError, validationError } from '../../engine/scenario/fault.ts'
import { DownNodes } from '../downNodes.ts'
import { groupFaults } from '../groupFaults.ts'
import type { Id } from './identifiers.ts'

type Path = readonly (string | number)[]
type Fields = Record<string, unknown>

/** Whether the schema accepted the value at a path. */
export type Sound = (path: Path) => boolean

/** Returns an error if `found` is outside an identifier space of this size. */
export function beyond(size: number, path: Path, found: number): ValidationError[] {
  return found < size ? [] : [validationError(formatDocumentPath(path), `an identifier from 0 to ${size - 1}`, found)]
}

/** Checks that the node identifiers are unique and in range. */
export function nodeFaults(nodes: readonly Id[], size: number): ValidationError[] {
  const seen = new Set<Id>()
  return nodes.flatMap((node, i) => {
    const path = ['config', 'nodes', i]
    const faults = beyond(size, path, node)
    if (seen.has(node))
      faults.push(validationError(formatDocumentPath(path), 'an identifier that is not already in the list', node))
    seen.add(node)
    return faults
  })
}

export function keyFaults(keys: Fields, size: number, whole: string): ValidationError[] {
  const { count } = keys
  if (typeof count !== 'number')
    return Object.keys(keys).flatMap((key) => beyond(size, ['config', 'keys', key], Number(key)))
  return count > size
    ? [validationError('config.keys.count', `at most ${size}, the number of identifiers in the ${whole}`, count)]
    : []
}

interface Start {
  /** The size of the identifier space. */
  readonly size: number
  /** The initial nodes, or undefined if other errors make them unknown. */
  readonly first: readonly Id[] | undefined
  /** The name of the overlay in error messages, such as "ring". */
  readonly whole: string
}

/** Tracks the membership through the script. A node must be present to receive a request, and absent to join. */
export function scriptFaults(
  actions: readonly Fields[],
  { size, first, whole }: Start,
  sound: Sound,
): ValidationError[] {
  const inRange: boolean[] = []
  const faults = actions.flatMap((action, i) => {
    const found = sound(['actions', i]) ? rangeFaults(action, i, size) : undefined
    inRange.push(found?.length === 0)
    return found ?? []
  })
  if (first === undefined) return faults
  const unclear = actions.filter((action, i) => !inRange[i] || action.at_step !== undefined)
  const members: Members = {
    present: new Set(first),
    down: new DownNodes(unclear.map((action) => action?.node)),
    joined: new Set(),
  }
  actions.forEach((action, i) => {
    if (inRange[i] && action.at_step === undefined) faults.push(...membershipFaults(action, i, members, whole))
  })
  return faults
}

function rangeFaults(action: Fields, index: number, size: number): ValidationError[] {
  const faults: ValidationError[] = []
  const expected = (found: unknown) =>
    typeof found === 'number' && found >= size ? `an identifier from 0 to ${size - 1}` : undefined
  for (const field of ['node', 'via', 'from', 'key']) {
    const words = expected(action[field])
    if (words !== undefined)
      faults.push(validationError(formatDocumentPath(['actions', index, field]), words, action[field]))
  }
  if (action.do !== 'partition') return faults
  const groups = action.groups as readonly (readonly Id[])[]
  return [...faults, ...groupFaults(groups, ['actions', index, 'groups'], expected)]
}

/** The membership at one point of the script. */
interface Members {
  readonly present: Set<Id>
  readonly down: DownNodes
  /** The nodes that joined through an action. They may join again, because the first join may have been lost. */
  readonly joined: Set<Id>
}

const ARRIVALS: readonly unknown[] = ['join', 'create', 'recover']
const DEPARTURES: readonly unknown[] = ['fail', 'crash', 'leave']

function membershipFaults(
  action: Fields,
  index: number,
  { present, down, joined }: Members,
  whole: string,
): ValidationError[] {
  const faults: ValidationError[] = []
  const expected = (field: string, found: Id): string | undefined => {
    if (down.isUncertain(found)) return undefined
    if (field === 'node' && ARRIVALS.includes(action.do)) {
      return present.has(found) && !joined.has(found) ? `a node that is not in the ${whole} yet` : undefined
    }
    return present.has(found) ? undefined : `a node that is in the ${whole} when this action runs`
  }
  const { node } = action
  for (const field of ['node', 'via', 'from']) {
    const found = action[field]
    if (typeof found !== 'number') continue
    const path = ['actions', index, field]
    if (field === 'node' && action.do === 'recover') {
      faults.push(...down.recover(found, path))
      continue
    }
    const words = expected(field, found)
    if (words !== undefined) faults.push(validationError(formatDocumentPath(path), words, found))
  }
  if (action.do === 'failPart') down.crashSomeOf(present)
  const moving = node === 'all' ? [...present] : [node as Id]
  if (ARRIVALS.includes(action.do)) {
    for (const id of moving) {
      present.add(id)
      if (action.do === 'join') joined.add(id)
      down.markUp(id)
    }
  } else if (DEPARTURES.includes(action.do)) {
    for (const id of moving) {
      if (present.delete(id) && action.do !== 'leave') down.crash(id)
    }
  }
  return faults
}
