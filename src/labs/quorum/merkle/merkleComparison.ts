import { group } from 'd3-array'
import type { Frame } from '../../../engine/record/frame.ts'
import { distinctItems, maxOverItems } from '../../../engine/text/collections.ts'
import {
  buildMerkleTree,
  getMerkleLeafPathForKey,
  MERKLE_ROOT_PATH,
} from '../../../protocols/quorum/anti-entropy/merkle.ts'
import type { MerkleComparison } from '../../../protocols/quorum/anti-entropy/messages.ts'
import type { QuorumAction, QuorumConfig } from '../../../protocols/quorum/config.ts'
import type { QuorumMessage, QuorumNodeName, QuorumReplicaState } from '../../../protocols/quorum/messages.ts'
import { createReplicaPlacement } from '../../../protocols/quorum/placement.ts'
import { asQuorumReplicaState } from '../model/typedFrame.ts'

/** The result of comparing one tree node. `asked`: its hash is in flight. `unseen`: it has not been compared. */
type MerkleNodeComparisonStatus = 'same' | 'different' | 'asked' | 'unseen'

/** The view model of a Merkle tree comparison, combined from the states of both replicas. */
export type MerkleComparisonViewModel = ReturnType<typeof buildComparisonView>

/**
 * Returns the Merkle tree comparison to display: the comparison that the last step changed, or else the selected
 * replica's latest comparison.
 */
export function merkleComparisonAt(
  frame: Frame,
  selected: QuorumNodeName | undefined,
  config: QuorumConfig,
): MerkleComparisonViewModel | undefined {
  const { last } = frame
  const [before, after] = [comparisonsOf(last?.before), comparisonsOf(last?.after)]
  // A replica can take part in several comparisons at once, so find the comparison that the last step changed.
  const changed = after.findLast((item) => !before.includes(item))
  const name = changed === undefined ? selected : (last?.node as QuorumNodeName)
  const mine = changed ?? comparisonsOf(name && frame.state(name)).at(-1)
  return name === undefined || mine === undefined ? undefined : buildComparisonView(frame, name, mine, config)
}

/** Returns the trees of the two replicas that will be compared first, before their comparison begins. */
export function plannedMerkleComparisonAt(frame: Frame, actions: readonly QuorumAction[], config: QuorumConfig) {
  const action = actions.find((item) => item.do === 'antiEntropy')
  const [by, other] = action ? [action.node, action.with] : config.nodes
  if (by === undefined || other === undefined) return undefined
  const spent = { messages: 0, hashes: 0, copies: 0 }
  const nothingCompared = { round: -1, tree: {}, compared: {}, asked: [], repaired: [], spent, keys: 0, done: false }
  return buildComparisonView(frame, by, { ...nothingCompared, by, with: other, depth: config.merkleDepth }, config)
}

function comparisonsOf(state: unknown): readonly MerkleComparison[] {
  return asQuorumReplicaState(state)?.comparisons ?? []
}

function buildComparisonView(
  frame: Frame,
  name: QuorumNodeName,
  mine: Omit<MerkleComparison, 'waited' | 'patience'>,
  config: QuorumConfig,
) {
  const theirs = comparisonsOf(frame.state(mine.with)).find(
    (item) => item.by === mine.by && item.round === mine.round && item.with === name,
  )
  const sides = theirs === undefined ? [mine] : [mine, theirs]
  const latest = theirs && theirs.spent.messages > mine.spent.messages ? theirs : mine
  const { by, depth } = mine
  const other = by === name ? mine.with : name
  const replicasOf = createReplicaPlacement(config)
  const copiesOf = (node: QuorumNodeName) => (frame.state(node) as QuorumReplicaState).copies
  const storedKeys = [by, other].flatMap((node) => Object.keys(copiesOf(node)))
  // Anti-entropy compares only the keys that belong on both replicas.
  const keys = distinctItems(storedKeys).filter((key) => [by, other].every((node) => replicasOf(key).includes(node)))
  const done = sides.every((side) => side.done)
  const leaves = group(keys.sort(), (key) => getMerkleLeafPathForKey(key, depth))
  return {
    /** The replica that started the comparison. */
    by,
    other,
    depth,
    done,
    /** Whether only the final confirmation is missing, which carries no hashes or values. */
    isConfirming: frame.inFlight.some(
      ({ from, to, message }) =>
        (message as QuorumMessage).kind === 'inSync' && [by, other].every((node) => node === from || node === to),
    ),
    ...latest.spent,
    /**
     * The number of values that a full exchange would send. The replicas record this number when the comparison is
     * done. Until then, it is the number of keys that they currently store.
     */
    keys: maxOverItems(sides, ({ keys }) => keys, done ? 0 : keys.length),
    outcome(path: string): MerkleNodeComparisonStatus {
      return (
        mine.compared[path] ??
        theirs?.compared[path] ??
        (sides.some(({ asked }) => asked.includes(path)) ? 'asked' : 'unseen')
      )
    },
    /**
     * Returns a replica's hashes: those that it compares, or its current hashes if it has not joined the
     * comparison.
     */
    treeOf(node: QuorumNodeName): Readonly<Record<string, string>> {
      const tree = (node === name ? mine : theirs)?.tree
      const shared = Object.entries(copiesOf(node)).filter(([key]) => keys.includes(key))
      return tree?.[MERKLE_ROOT_PATH] ? tree : buildMerkleTree(shared, depth)
    },
    stores: (node: QuorumNodeName, key: string) => Object.hasOwn(copiesOf(node), key),
    /** Whether a replica has received a key in this comparison, so that its compared hashes are older than its keys. */
    isRepaired: (node: QuorumNodeName) => Boolean((node === name ? mine : theirs)?.repaired.length),
    hasReceived: (node: QuorumNodeName, key: string) => (node === name ? mine : theirs)?.repaired.includes(key),
    keysOf: (leaf: string) => leaves.get(leaf) ?? [],
  }
}
