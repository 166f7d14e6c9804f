import { getMerkleLevel } from '../../../protocols/quorum/anti-entropy/merkle.ts'
import { DataTable } from '../../../ui/stage/TableView.tsx'
import { formatAntiEntropyCost, formatFullExchangeCost } from './costText.ts'
import type { MerkleComparisonView } from './merkleComparison.ts'
import { layOutMerkleTrees } from './treeShapes.ts'

const OUTCOMES = {
  same: '✓ equal',
  different: '≠ different',
  asked: 'in flight',
  unseen: 'not compared',
} as const

/** The table view of two Merkle trees. It lists each tree node with both hashes. */
export function MerkleComparisonTable({ shown }: { shown: MerkleComparisonView }) {
  const nodes = layOutMerkleTrees(shown, 0, 0).trees[0]?.nodes ?? []
  const ordered = nodes.toSorted(
    (a, b) => getMerkleLevel(a.path) - getMerkleLevel(b.path) || (a.path < b.path ? -1 : 1),
  )
  return (
    <DataTable
      caption={`Merkle trees of ${shown.by} and ${shown.other}. Sent: ${formatAntiEntropyCost(shown)}, ${formatFullExchangeCost(shown)}`}
      titles={['Tree node', shown.by, shown.other, 'Result', 'Keys']}
    >
      {ordered.map(({ path, outcome }) => (
        <tr key={path}>
          <th scope="row">{path}</th>
          <td>{outcome === 'unseen' ? '' : shown.hash(path, shown.by)}</td>
          <td>{outcome === 'unseen' ? '' : shown.hash(path, shown.other)}</td>
          <td>{OUTCOMES[outcome]}</td>
          <td>
            {shown
              .keysOf(path)
              .map(({ key }) => key)
              .join(', ')}
          </td>
        </tr>
      ))}
    </DataTable>
  )
}
