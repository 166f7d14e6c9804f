import { group } from 'd3-array'
import type { Frame } from '../../../engine/record/frame.ts'
import { getMerkleLeafPathForKey } from '../../../protocols/quorum/anti-entropy/merkle.ts'
import type { MerkleComparison } from '../../../protocols/quorum/anti-entropy/messages.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import type { QuorumNodeName, QuorumNodeState, QuorumReplicaState } from '../../../protocols/quorum/messages.ts'
import { createReplicaPlacement } from '../../../protocols/quorum/placement.ts'

/** The result of comparing one tree node. `asked`: its hash is in flight. `unseen`: it has not been compared. */
type MerkleNodeComparisonStatus = 'same' | 'different' | 'asked' | 'unseen'

/** The view model of a Merkle tree comparison, combined from the states of both replicas. */
export type MerkleComparisonView = ReturnType<typeof buildComparisonView>

type StoredByBoth = (key: string, a: QuorumNodeName, b: QuorumNodeName) => boolean

/**
 * Returns a function that tests whether a key belongs on both of two replicas. Anti-entropy compares only such keys.
 */
export function createStoredByBothPredicate(config: QuorumConfig): StoredByBoth {
  const replicasOf = createReplicaPlacement(config)
  return (key, a, b) => [a, b].every((name) => replicasOf(key).includes(name))
}

/**
 * Returns the Merkle tree comparison to display: the one that the last step changed, or else the latest one of the
 * selected replica.
 */
export function merkleComparisonAt(
  frame: Frame<unknown>,
  selected: QuorumNodeName | undefined,
  storeBoth: StoredByBoth,
): MerkleComparisonView | undefined {
  const { last } = frame
  const [before, after] = [comparisonsOf(last?.before), comparisonsOf(last?.after)]
  // Several comparisons can be active at once. A step belongs to the comparison that it changed.
  const changed = after.findLast((item) => !before.includes(item))
  const name = changed === undefined ? selected : (last?.node as QuorumNodeName)
  const mine = changed ?? comparisonsOf(name && frame.state(name)).at(-1)
  return name === undefined || mine === undefined ? undefined : buildComparisonView(frame, name, mine, storeBoth)
}

function comparisonsOf(state: unknown): readonly MerkleComparison[] {
  return (state as Partial<QuorumReplicaState> | undefined)?.comparisons ?? []
}

function buildComparisonView(
  frame: Frame<unknown>,
  name: QuorumNodeName,
  mine: MerkleComparison,
  storeBoth: StoredByBoth,
) {
  const theirs = comparisonsOf(frame.state(mine.with)).find(
    (item) => item.by === mine.by && item.round === mine.round && item.with === name,
  )
  const sides = theirs === undefined ? [mine] : [mine, theirs]
  const latest = sides.reduce((a, b) => (b.spent.messages > a.spent.messages ? b : a))
  const by = mine.by
  const other = mine.by === name ? mine.with : name
  const copies = (of: QuorumNodeName) => (frame.state(of) as QuorumNodeState as QuorumReplicaState).copies
  const [left, right] = [copies(by), copies(other)]
  const keys = [...new Set([...Object.keys(left), ...Object.keys(right)])].filter((key) => storeBoth(key, by, other))
  const done = sides.every((side) => side.done)
  const leaves = group(keys.sort(), (key) => getMerkleLeafPathForKey(key, mine.depth))
  return {
    /** The replica that started the comparison. */
    by,
    other,
    depth: mine.depth,
    done,
    hashes: latest.spent.hashes,
    copies: latest.spent.copies,
    messages: latest.spent.messages,
    /**
     * The number of values that a full exchange would send. A replica knows this number only when the comparison is
     * done. Until then, the keys in the frame are counted.
     */
    keys: Math.max(...sides.map(({ keys }) => keys), done ? 0 : keys.length),
    outcome(path: string): MerkleNodeComparisonStatus {
      const found = sides.map(({ compared }) => compared[path]).find((item) => item !== undefined)
      if (found !== undefined) return found
      return sides.some(({ asked }) => asked.includes(path)) ? 'asked' : 'unseen'
    },
    /** Returns a replica's hash for a tree node, or undefined if the replica has not joined the comparison yet. */
    hash: (path: string, of: QuorumNodeName) => (of === name ? mine : theirs)?.tree[path],
    /** Returns the keys in a leaf, and whether the two replicas had different values for each key. */
    keysOf: (leaf: string) =>
      (leaves.get(leaf) ?? []).map((key) => ({ key, differs: sides.some(({ repaired }) => repaired.includes(key)) })),
  }
}
