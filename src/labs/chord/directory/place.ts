import type { DhtId } from '../../../protocols/dht/identifiers.ts'

/** The ring of CS162 slide 10 has m = 6 and eight nodes. */
export const SIZE = 64
export const LECTURE_NODES: readonly DhtId[] = [4, 8, 15, 20, 32, 35, 44, 58]
/** The example key of slide 10, which node 15 stores. */
export const LECTURE_KEY: DhtId = 14

export const KEYS = { min: 12, max: SIZE, step: 4 } as const
export const NODES = { min: 2, max: 16 } as const
export const MAX_SEED = 1_000_000
/** Far more changes than a user would step through. */
export const MAX_CHANGES = 60

/** A node that joins or leaves. On the ring it has this identifier. With modulo hashing it is always the last node. */
export interface Change {
  readonly do: 'add' | 'remove'
  readonly id: DhtId
}

/** The state of the "Placing keys" section. */
export interface KeysPlace {
  /** The number of keys. */
  readonly keys: number
  readonly seed: number
  /** The selected key, whose node is calculated as an example. */
  readonly key: DhtId
  readonly changes: readonly Change[]
  /** The number of changes that have been applied. */
  readonly cursor: number
}

export const DESIGNS = ['directory', 'successors', 'fingers'] as const
/** The method of finding a key: a central directory, a ring with successors only, or a ring with finger tables. */
export type Design = (typeof DESIGNS)[number]

/** The state of the "Finding keys" section. */
export interface QueriesPlace {
  /** The number of nodes is 2^power. */
  readonly power: number
  readonly design: Design
  readonly trouble: Trouble
}

/**
 * The injected fault. `crashed`: the first hop of the example query is down. `wrecked`: all fingers point to random
 * nodes.
 */
export type Trouble = 'none' | 'crashed' | 'wrecked'
const TROUBLES: readonly Trouble[] = ['none', 'crashed', 'wrecked']

export const POWERS = { min: 3, max: 12 } as const

export interface Place {
  readonly part: 'keys' | 'queries'
  readonly keys: KeysPlace
  readonly queries: QueriesPlace
}

/** In the initial state, one join and one leave are ready to step through. */
export const START: Place = {
  part: 'keys',
  keys: {
    keys: 32,
    seed: 1,
    key: LECTURE_KEY,
    changes: [
      { do: 'add', id: 50 },
      { do: 'remove', id: 15 },
    ],
    cursor: 0,
  },
  queries: { power: 8, design: 'directory', trouble: 'none' },
}

/** Returns the nodes after the first `cursor` changes, in ascending order. */
export function nodesAfter(changes: readonly Change[], cursor: number): readonly DhtId[] {
  return changes.slice(0, cursor).reduce(changed, LECTURE_NODES)
}

function changed(nodes: readonly DhtId[], { do: verb, id }: Change): readonly DhtId[] {
  return verb === 'add' ? [...nodes, id].sort((a, b) => a - b) : nodes.filter((other) => other !== id)
}

/**
 * Returns whether a change is valid. A joining identifier must be free, a leaving node must exist, and 2 to 16 nodes
 * must remain.
 */
export function isPossible(nodes: readonly DhtId[], { do: verb, id }: Change): boolean {
  return verb === 'add'
    ? id < SIZE && !nodes.includes(id) && nodes.length < NODES.max
    : nodes.includes(id) && nodes.length > NODES.min
}

/** Formats the state for the URL: `keys/32/1/14/0/+50-15` or `queries/6/fingers/wrecked`. */
export function formatPlace({ part, keys, queries }: Place): string {
  if (part === 'queries') {
    return `queries/${queries.power}/${queries.design}/${queries.trouble}`
  }
  const changes = keys.changes.map(({ do: verb, id }) => `${verb === 'add' ? '+' : '-'}${id}`).join('')
  return `keys/${keys.keys}/${keys.seed}/${keys.key}/${keys.cursor}/${changes}`
}

/** The state parsed from an untrusted URL, with the validation errors. */
export interface ReadPlace {
  readonly place: Place
  /** Error messages for a notice. Empty if the URL is valid. */
  readonly faults: readonly string[]
}

export function readPlace(rest: string): ReadPlace {
  if (rest === '') return { place: START, faults: [] }
  const [part, ...values] = rest.split('/')
  if (part === 'keys') return readKeys(values)
  if (part === 'queries') return readQueries(values)
  return {
    place: START,
    faults: ['The link does not lead to any section of this page, so the first section is shown.'],
  }
}

/** Parses an integer from the URL. Returns undefined if it is malformed or out of range. */
function wholeNumber(text: string | undefined, min: number, max: number): number | undefined {
  if (text === undefined || !/^\d{1,7}$/.test(text)) return undefined
  const value = Number(text)
  return value >= min && value <= max ? value : undefined
}

function readKeys([count, seed, key, cursor, script = '', ...more]: readonly string[]): ReadPlace {
  const faults: string[] = []
  const number = (name: string, text: string | undefined, min: number, max: number, standard: number) => {
    const value = wholeNumber(text, min, max)
    if (value === undefined) faults.push(`The ${name} in the link must be a number from ${min} to ${max}.`)
    return value ?? standard
  }
  const { keys } = START
  const place = {
    keys: number('number of keys', count, KEYS.min, KEYS.max, keys.keys),
    seed: number('seed', seed, 0, MAX_SEED, keys.seed),
    key: number('key', key, 0, SIZE - 1, keys.key),
  }
  const changes = readChanges(script, faults)
  const at = number('step', cursor, 0, changes.length, 0)
  if (more.length > 0) faults.push('The link has extra text at the end, which was ignored.')
  return { place: { ...START, part: 'keys', keys: { ...place, changes, cursor: at } }, faults }
}

/** Parses the joins and leaves, and stops at the first invalid change. */
function readChanges(script: string, faults: string[]): readonly Change[] {
  const words = script.match(/[+-]\d{1,2}/g) ?? []
  if (words.join('') !== script || words.length > MAX_CHANGES) {
    faults.push('The list of joins and leaves in the link is not valid.')
    return []
  }
  const changes: Change[] = []
  let nodes = LECTURE_NODES
  for (const word of words) {
    const change: Change = { do: word.startsWith('+') ? 'add' : 'remove', id: Number(word.slice(1)) }
    if (!isPossible(nodes, change)) {
      faults.push(
        `The join or leave “${word}” in the link is not possible. It was skipped, and so were all later changes.`,
      )
      break
    }
    nodes = changed(nodes, change)
    changes.push(change)
  }
  return changes
}

function readQueries([power, design, state = 'none', ...more]: readonly string[]): ReadPlace {
  const faults: string[] = []
  const { queries } = START
  const exponent = wholeNumber(power, POWERS.min, POWERS.max)
  if (exponent === undefined)
    faults.push(`The ring size in the link must be from 2^${POWERS.min} to 2^${POWERS.max} nodes.`)
  const known = DESIGNS.find((one) => one === design)
  if (known === undefined) faults.push(`The design in the link must be one of: ${DESIGNS.join(', ')}.`)
  const trouble = TROUBLES.find((one) => one === state)
  if (trouble === undefined || more.length > 0)
    faults.push('The end of the link is not valid. Check that you copied the whole link.')
  return {
    place: {
      ...START,
      part: 'queries',
      queries: {
        power: exponent ?? queries.power,
        design: known ?? queries.design,
        trouble: trouble ?? queries.trouble,
      },
    },
    faults,
  }
}
