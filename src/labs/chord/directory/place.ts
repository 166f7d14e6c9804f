import type { Id } from '../../../protocols/dht/identifiers.ts'

/** The ring of CS162 slide 10: m = 6 and its eight nodes. */
export const SIZE = 64
export const LECTURE_NODES: readonly Id[] = [4, 8, 15, 20, 32, 35, 44, 58]
/** The key of slide 10: it lives on node 15. */
export const LECTURE_KEY: Id = 14

export const KEYS = { min: 12, max: SIZE, step: 4 } as const
export const NODES = { min: 2, max: 16 } as const
export const MAX_SEED = 1_000_000
/** More changes than anybody steps through. */
export const MAX_CHANGES = 60

/** A node that comes or goes: on the ring the one with this identifier, in the strawman the last one. */
export interface Change {
  readonly do: 'add' | 'remove'
  readonly id: Id
}

/** What the first part shows. */
export interface KeysPlace {
  /** Number of keys. */
  readonly keys: number
  readonly seed: number
  /** The key whose node is worked out. */
  readonly key: Id
  readonly changes: readonly Change[]
  /** How many of the changes have been made. */
  readonly cursor: number
}

export const DESIGNS = ['directory', 'successors', 'fingers'] as const
/** Who can say where a key is: one directory, or the nodes of a ring that know their successors, or fingers, too. */
export type Design = (typeof DESIGNS)[number]

/** What the second part shows. */
export interface QueriesPlace {
  /** Number of nodes: 2^power. */
  readonly power: number
  readonly design: Design
  readonly trouble: Trouble
}

/** What is wrong: the first machine on the way of an example has crashed, or all fingers point anywhere. */
export type Trouble = 'none' | 'crashed' | 'wrecked'
const TROUBLES: readonly Trouble[] = ['none', 'crashed', 'wrecked']

export const POWERS = { min: 3, max: 12 } as const

/** What the page shows. */
export interface Place {
  readonly part: 'keys' | 'queries'
  readonly keys: KeysPlace
  readonly queries: QueriesPlace
}

/** What the page opens with: a node joins, then one goes. */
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

/** The nodes after the first `cursor` of the changes, ascending. */
export function nodesAfter(changes: readonly Change[], cursor: number): readonly Id[] {
  return changes.slice(0, cursor).reduce(changed, LECTURE_NODES)
}

function changed(nodes: readonly Id[], { do: verb, id }: Change): readonly Id[] {
  return verb === 'add' ? [...nodes, id].sort((a, b) => a - b) : nodes.filter((other) => other !== id)
}

/** Whether a change can be made: an identifier is free or taken, and no fewer nodes than 2 or more than 16 remain. */
export function isPossible(nodes: readonly Id[], { do: verb, id }: Change): boolean {
  return verb === 'add'
    ? id < SIZE && !nodes.includes(id) && nodes.length < NODES.max
    : nodes.includes(id) && nodes.length > NODES.min
}

/** The place as the address keeps it: `keys/32/1/14/0/+50-15` or `queries/6/fingers/wrecked`. */
export function formatPlace({ part, keys, queries }: Place): string {
  if (part === 'queries') {
    return `queries/${queries.power}/${queries.design}/${queries.trouble}`
  }
  const changes = keys.changes.map(({ do: verb, id }) => `${verb === 'add' ? '+' : '-'}${id}`).join('')
  return `keys/${keys.keys}/${keys.seed}/${keys.key}/${keys.cursor}/${changes}`
}

/** What an address says, and what of it cannot be shown; untrusted. */
export interface ReadPlace {
  readonly place: Place
  /** Sentences for a notice; empty for a good address. */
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

/** A whole number in the digits of an address. */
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

/** The changes up to the first that cannot be made. */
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
