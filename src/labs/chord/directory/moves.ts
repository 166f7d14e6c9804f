import { RandomStream } from '../../../engine/kernel/random.ts'
import { change, key, node, type Sentence, say } from '../../../engine/kernel/role.ts'
import { moduloNode, movedByHashing, movedByModulo, rangeOf } from '../../../protocols/chord/directory.ts'
import { distinct } from '../../../protocols/dht/distinct.ts'
import { type Id, ownerOf } from '../../../protocols/dht/identifiers.ts'
import { type Change, isPossible, type KeysPlace, LECTURE_KEY, nodesAfter, SIZE } from './place.ts'

/** What one rule moves at a change. */
export interface Moves {
  readonly moved: ReadonlySet<Id>
  /** The share of keys that moves on average over all keys, as a fraction. */
  readonly expected: readonly [numerator: number, denominator: number]
}

/** Both directories at one step: the nodes, the keys, and what the step has moved. */
export interface Directories {
  /** Ascending; the key of the slide is one of them. */
  readonly keys: readonly Id[]
  /** The nodes of the ring before and after the change, ascending; the strawman has as many. */
  readonly before: readonly Id[]
  readonly after: readonly Id[]
  /** Undefined at the start. */
  readonly change: Change | undefined
  readonly modulo: Moves
  readonly hashing: Moves
}

/** `count` different keys of the ring; the same seed gives the same keys. */
export function keysOf(count: number, seed: number): readonly Id[] {
  const others = distinct(count - 1, SIZE - 1, new RandomStream(seed, 'workload'))
  return [LECTURE_KEY, ...[...others].map((id) => (id < LECTURE_KEY ? id : id + 1))].sort((a, b) => a - b)
}

export function directoriesAt({ keys: count, seed, changes, cursor }: KeysPlace): Directories {
  const keys = keysOf(count, seed)
  const after = nodesAfter(changes, cursor)
  const before = nodesAfter(changes, Math.max(0, cursor - 1))
  const made = cursor === 0 ? undefined : changes[cursor - 1]
  // A remainder survives a change between M and M + 1 nodes in M of the M (M + 1) cases.
  const larger = Math.max(before.length, after.length)
  return {
    keys,
    before,
    after,
    change: made,
    modulo: {
      moved: new Set(movedByModulo(keys, before.length, after.length)),
      expected: [larger - 1, larger],
    },
    hashing: { moved: new Set(movedByHashing(keys, before, after)), expected: [1, larger] },
  }
}

/** The node that comes or goes when the user leaves it to chance; undefined when none can. */
export function byChance({ seed, changes, cursor }: KeysPlace, verb: Change['do']): Change | undefined {
  const nodes = nodesAfter(changes, cursor)
  const possible = Array.from({ length: SIZE }, (_, id): Change => ({ do: verb, id })).filter((one) =>
    isPossible(nodes, one),
  )
  if (possible.length === 0) return undefined
  // Another draw at each step, the same whenever the step is taken again.
  const dice = new RandomStream(seed + cursor * 7919, 'choices')
  return possible[dice.below(possible.length)]
}

/** "[9, 15]": what a node of the ring maps. */
export function rangeText(id: Id, nodes: readonly Id[]): string {
  const [first, last] = rangeOf(id, nodes, SIZE)
  return `[${first}, ${last}]`
}

/** What the step shows, in at most two sentences. */
export function sentenceOf({ keys, before, after, change: made, modulo, hashing }: Directories, k: Id): Sentence {
  if (made === undefined) {
    const owner = ownerOf(k, after) as Id
    return say`Modulo hashing puts ${key(k)} on node ${node(moduloNode(k, after.length))}. Consistent hashing puts it on node ${node(owner)}, the first node at or after identifier ${k}.`
  }
  // A range stays on one line.
  const range = rangeText(made.id, made.do === 'add' ? after : before).replace(' ', '\u00a0')
  const [byModulo, onRing] = [modulo.moved.size, hashing.moved.size]
  const strawman = say`Modulo hashing moves ${change(`${byModulo} of ${keys.length} keys`)}`
  if (made.do === 'add') {
    const giver = ownerOf(made.id, before) as Id
    return say`Node ${node(made.id)} joins. ${strawman}; consistent hashing moves ${change(`${onRing}`)}. Node ${made.id} takes over identifiers ${range} from node ${node(giver)}.`
  }
  const taker = ownerOf(made.id, after) as Id
  return say`Node ${node(made.id)} leaves. ${strawman}; consistent hashing moves ${change(`${onRing}`)}. Node ${node(taker)} takes over identifiers ${range} from node ${made.id}.`
}
