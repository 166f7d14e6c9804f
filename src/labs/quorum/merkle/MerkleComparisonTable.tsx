import { sort } from 'd3-array'
import { getMerkleLevel } from '../../../protocols/quorum/anti-entropy/merkle.ts'
import { DataTable } from '../../../ui/stage/TableView.tsx'
import { formatAntiEntropyCost, formatCostOfSendingAllValues } from './costText.ts'
import type { MerkleComparisonViewModel } from './merkleComparison.ts'
import { layOutMerkleTrees } from './treeShapes.ts'

const OUTCOMES = { same: '✓ equal', different: '≠ different', asked: 'in flight', unseen: 'not compared' } as const

/** The table view of two Merkle trees. It lists each tree node with both hashes. */
export function MerkleComparisonTable({ shown }: { shown: MerkleComparisonViewModel }) {
  const { trees } = layOutMerkleTrees(shown, 0, 0)
  const ordered = sort(
    trees[0]?.nodes ?? [],
    ({ path }) => getMerkleLevel(path),
    ({ path }) => path,
  )
  return (
    <DataTable
      caption={`Merkle trees of ${shown.by} and ${shown.other}. Sent: ${formatAntiEntropyCost(shown)}, ${formatCostOfSendingAllValues(shown)}`}
      titles={['Tree node', shown.by, shown.other, 'Result', 'Keys']}
      rows={ordered.map(({ path, outcome }) => [
        path,
        ...trees.map(({ hashes }) => (outcome === 'unseen' ? '' : hashes[path])),
        OUTCOMES[outcome],
        shown
          .keysOf(path)

          .join(', '),
      ])}
    />
  )
}
