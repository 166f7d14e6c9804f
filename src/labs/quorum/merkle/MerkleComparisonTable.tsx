import { sort } from 'd3-array'
import { getMerkleLevel } from '../../../protocols/quorum/anti-entropy/merkle.ts'
import { DataTable } from '../../../ui/stage/TableView.tsx'
import { formatAntiEntropyCost, formatCostOfSendingAllValues } from './costText.ts'
import type { MerkleComparisonViewModel } from './merkleComparison.ts'
import { layOutMerkleTrees } from './treeShapes.ts'

const OUTCOMES = { same: '✓ equal', different: '≠ different', asked: 'in flight', unseen: 'not compared' } as const

/** The table view of two Merkle trees. It lists each tree node with both hashes. */
export function MerkleComparisonTable({ shown }: { shown: MerkleComparisonViewModel }) {
  const nodes = layOutMerkleTrees(shown, 0, 0).trees[0]?.nodes ?? []
  const ordered = sort(
    nodes,
    ({ path }) => getMerkleLevel(path),
    ({ path }) => path,
  )
  return (
    <DataTable
      caption={`Merkle trees of ${shown.by} and ${shown.other}. Sent: ${formatAntiEntropyCost(shown)}, ${formatCostOfSendingAllValues(shown)}`}
      titles={['Tree node', shown.by, shown.other, 'Result', 'Keys']}
      rows={ordered.map(({ path, outcome }) => [
        path,
        ...[shown.by, shown.other].map((replica) => (outcome === 'unseen' ? '' : shown.hash(path, replica))),
        OUTCOMES[outcome],
        shown
          .keysOf(path)
          .map(({ key }) => key)
          .join(', '),
      ])}
    />
  )
}
