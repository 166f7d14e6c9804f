import { withoutItem } from '../../../engine/text/collections.ts'
import { createUrlCodec, type ParsedUrlState } from '../../../engine/text/urlCodec.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { sortIdsAscending } from '../../../protocols/dht/identifiers.ts'

/** The ring of CS162 slide 10 has m = 6 and eight nodes. */
export const DIRECTORY_PAGE_ID_SPACE_SIZE = 64
export const DIRECTORY_PAGE_EXAMPLE_NODE_IDS: readonly DhtId[] = [4, 8, 15, 20, 32, 35, 44, 58]
/** The example key of slide 10, which node 15 stores. */
export const DIRECTORY_PAGE_EXAMPLE_KEY: DhtId = 14

export const DIRECTORY_KEY_COUNT_LIMITS = { min: 12, max: DIRECTORY_PAGE_ID_SPACE_SIZE, step: 4 } as const
const DIRECTORY_NODE_LIMITS = { min: 2, max: 16 } as const
export const MAX_KEY_PLACEMENT_RANDOM_SEED = 1_000_000
/** The maximum number of joins and leaves on the page. It is far more than a user would step through. */
export const MAX_MEMBERSHIP_CHANGES = 60

/**
 * A node that joins or leaves. In the consistent hashing figure, the node has the identifier `id`. The modulo hashing
 * figure ignores `id`, and always adds or removes its last node.
 */
export interface RingMembershipChange {
  readonly do: 'add' | 'remove'
  readonly id: DhtId
}

/** The state of the "Placing keys" section. */
export interface KeyPlacementSectionState {
  /** The number of keys. */
  readonly keys: number
  readonly seed: number
  /** The selected key. The page uses it as the example of how a key's node is calculated. */
  readonly key: DhtId
  readonly changes: readonly RingMembershipChange[]
  /** The number of changes that have been applied. */
  readonly cursor: number
}

export const LOOKUP_METHODS = ['directory', 'successors', 'fingers'] as const
/** The method of finding a key: a central directory, a ring with successors only, or a ring with finger tables. */
export type LookupMethod = (typeof LOOKUP_METHODS)[number]

/** The state of the "Finding keys" section. */
export interface LookupMethodSectionState {
  /** The number of nodes is 2^power. */
  readonly power: number
  readonly design: LookupMethod
  readonly trouble: InjectedLookupFault
}

/**
 * The injected fault. `crashed`: the first hop of the example query is down. `wrecked`: all fingers point to random
 * nodes.
 */
export type InjectedLookupFault = (typeof FAULTS)[number]
const FAULTS = ['none', 'crashed', 'wrecked'] as const

export const LOG2_NODE_COUNT_LIMITS = { min: 3, max: 12 } as const

export interface DirectoryPageState {
  readonly part: 'keys' | 'queries'
  readonly keys: KeyPlacementSectionState
  readonly queries: LookupMethodSectionState
}

/** The page starts with one join and one leave already entered, so that the user can step through them at once. */
export const DEFAULT_DIRECTORY_PAGE_STATE: DirectoryPageState = {
  part: 'keys',
  keys: {
    keys: 32,
    seed: 1,
    key: DIRECTORY_PAGE_EXAMPLE_KEY,
    changes: [
      { do: 'add', id: 50 },
      { do: 'remove', id: 15 },
    ],
    cursor: 0,
  },
  queries: { power: 8, design: 'directory', trouble: 'none' },
}

/** Returns the nodes after the first `cursor` changes, in ascending order. */
export function nodesAfterJoinsAndLeaves(changes: readonly RingMembershipChange[], cursor: number): readonly DhtId[] {
  return changes.slice(0, cursor).reduce(applyChange, DIRECTORY_PAGE_EXAMPLE_NODE_IDS)
}

function applyChange(nodes: readonly DhtId[], { do: verb, id }: RingMembershipChange): readonly DhtId[] {
  return verb === 'add' ? sortIdsAscending([...nodes, id]) : withoutItem(nodes, id)
}

/**
 * Returns whether a change is valid. A joining identifier must be free, a leaving node must exist, and 2 to 16 nodes
 * must remain.
 */
export function canApplyMembershipChange(nodes: readonly DhtId[], { do: verb, id }: RingMembershipChange): boolean {
  return verb === 'add'
    ? id < DIRECTORY_PAGE_ID_SPACE_SIZE && !nodes.includes(id) && nodes.length < DIRECTORY_NODE_LIMITS.max
    : nodes.includes(id) && nodes.length > DIRECTORY_NODE_LIMITS.min
}

/** Formats the state for the URL: `keys/32/1/14/0/+50-15` or `queries/6/fingers/wrecked`. */
function formatDirectoryState({ part, keys, queries }: DirectoryPageState): string {
  if (part === 'queries') {
    return `queries/${queries.power}/${queries.design}/${queries.trouble}`
  }
  const changes = keys.changes.map(({ do: verb, id }) => `${verb === 'add' ? '+' : '-'}${id}`).join('')
  return `keys/${keys.keys}/${keys.seed}/${keys.key}/${keys.cursor}/${changes}`
}

type ParsedDirectoryState = ParsedUrlState<DirectoryPageState>

export const directoryPageUrlCodec = createUrlCodec(parseDirectoryState, formatDirectoryState)

function parseDirectoryState(rest: string): ParsedDirectoryState {
  if (rest === '') return { state: DEFAULT_DIRECTORY_PAGE_STATE, errors: [] }
  const [part, ...values] = rest.split('/')
  if (part === 'keys') return parseKeysSection(values)
  if (part === 'queries') return parseQueriesSection(values)
  return {
    state: DEFAULT_DIRECTORY_PAGE_STATE,
    errors: ['The link does not lead to any section of this page, so the first section is shown.'],
  }
}

/** Parses an integer from the URL. Returns undefined if it is malformed or out of range. */
function parseInteger(text: string | undefined, min: number, max: number): number | undefined {
  if (text === undefined || !/^\d{1,7}$/.test(text)) return undefined
  const value = Number(text)
  return value >= min && value <= max ? value : undefined
}

function parseKeysSection([count, seed, key, cursor, script = '', ...more]: readonly string[]): ParsedDirectoryState {
  const errors: string[] = []
  const number = (name: string, text: string | undefined, min: number, max: number, fallback: number) => {
    const value = parseInteger(text, min, max)
    if (value === undefined) errors.push(`The ${name} in the link must be a number from ${min} to ${max}.`)
    return value ?? fallback
  }
  const { keys } = DEFAULT_DIRECTORY_PAGE_STATE
  const place = {
    keys: number('number of keys', count, DIRECTORY_KEY_COUNT_LIMITS.min, DIRECTORY_KEY_COUNT_LIMITS.max, keys.keys),
    seed: number('seed', seed, 0, MAX_KEY_PLACEMENT_RANDOM_SEED, keys.seed),
    key: number('key', key, 0, DIRECTORY_PAGE_ID_SPACE_SIZE - 1, keys.key),
  }
  const changes = parseChanges(script, errors)
  const at = number('step', cursor, 0, changes.length, 0)
  if (more.length > 0) errors.push('The link has extra text at the end, which was ignored.')
  return { state: { ...DEFAULT_DIRECTORY_PAGE_STATE, part: 'keys', keys: { ...place, changes, cursor: at } }, errors }
}

/** Parses the joins and leaves, and stops at the first invalid change. */
function parseChanges(script: string, errors: string[]): readonly RingMembershipChange[] {
  const tokens = script.match(/[+-]\d{1,2}/g) ?? []
  if (tokens.join('') !== script || tokens.length > MAX_MEMBERSHIP_CHANGES) {
    errors.push('The list of joins and leaves in the link is not valid.')
    return []
  }
  const changes: RingMembershipChange[] = []
  let nodes = DIRECTORY_PAGE_EXAMPLE_NODE_IDS
  for (const token of tokens) {
    const change: RingMembershipChange = { do: token.startsWith('+') ? 'add' : 'remove', id: Number(token.slice(1)) }
    if (!canApplyMembershipChange(nodes, change)) {
      errors.push(
        `The join or leave “${token}” in the link is not possible. It was skipped, and so were all later changes.`,
      )
      break
    }
    nodes = applyChange(nodes, change)
    changes.push(change)
  }
  return changes
}

function parseQueriesSection([power, design, state = 'none', ...more]: readonly string[]): ParsedDirectoryState {
  const errors: string[] = []
  const { queries } = DEFAULT_DIRECTORY_PAGE_STATE
  const exponent = parseInteger(power, LOG2_NODE_COUNT_LIMITS.min, LOG2_NODE_COUNT_LIMITS.max)
  if (exponent === undefined)
    errors.push(
      `The ring size in the link must be from 2^${LOG2_NODE_COUNT_LIMITS.min} to 2^${LOG2_NODE_COUNT_LIMITS.max} nodes.`,
    )
  const parsedDesign = LOOKUP_METHODS.find((candidate) => candidate === design)
  if (parsedDesign === undefined) errors.push(`The design in the link must be one of: ${LOOKUP_METHODS.join(', ')}.`)
  const trouble = FAULTS.find((fault) => fault === state)
  if (trouble === undefined || more.length > 0)
    errors.push('The end of the link is not valid. Check that you copied the whole link.')
  const parsed = {
    power: exponent ?? queries.power,
    design: parsedDesign ?? queries.design,
    trouble: trouble ?? queries.trouble,
  }
  return { state: { ...DEFAULT_DIRECTORY_PAGE_STATE, part: 'queries', queries: parsed }, errors }
}
