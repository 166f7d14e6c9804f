import type { Frame } from '../../../engine/record/frame.ts'
import { formatQuorumSize } from '../../../narration/quorum/phrases.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import { formatReplicaValue, type QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'

import { MerkleComparisonTable } from '../merkle/MerkleComparisonTable.tsx'
import type { MerkleComparisonViewModel } from '../merkle/merkleComparison.ts'
import {
  type DisplayedPutAndGet,
  formatReplicaFreshness,
  latestVersionsOfKey,
  readQuorumOf,
  replicaFreshnessOf,
  writeQuorumOf,
} from '../model/displayedOperations.ts'
import { findWriteMissedByRead, formatStaleReadReason } from '../model/missedPut.ts'
import { findPartitionSide, getLabeledPartitionSides } from '../model/partitionSides.ts'
import { buildReplicaCaptions } from '../model/schemeNotes.ts'
import { asQuorumReplicaState } from '../model/typedFrame.ts'
import { formatGetResult, formatHandoffHint, formatPutStatus } from '../text.ts'

interface QuorumTableProps {
  frame: Frame
  shown: DisplayedPutAndGet
  config: QuorumConfig
  /** The replicas of the key. Undefined if there is no key yet. */
  placed: readonly QuorumNodeName[] | undefined
  comparison: MerkleComparisonViewModel | undefined
}

/** The table view of the figure: each replica's value for the key, and the clients' operations. */
export function QuorumTableView({ frame, shown, config, placed, comparison }: QuorumTableProps) {
  const { key, put, get } = shown
  const latest = latestVersionsOfKey(frame, key)
  const missed = findWriteMissedByRead(frame, get)
  const sides = getLabeledPartitionSides(frame)
  const notes = buildReplicaCaptions(frame, config.scheme, placed ?? [], key, config.votes)
  const hasHints = config.nodes.some((name) => asQuorumReplicaState(frame.state(name))?.hints.length)

  const putRow = put && [
    put.client,
    `put(${put.key}, ${put.value})`,
    `${formatQuorumSize(put, 'ack')} (W)`,
    put.acks.join(', '),
    formatPutStatus(put.status),
  ]
  const getRow = get && [
    get.client,
    `get(${get.key})`,
    `${formatQuorumSize(get, 'response')} (R)`,
    get.answers.map(({ from, copy }) => `${formatReplicaValue(copy)} from ${from}`).join(', '),
    `${formatGetResult(get.status, get.copy)}${missed ? ` (stale: ${formatStaleReadReason(missed)})` : ''}`,
  ]
  return (
    <TableView>
      <DataTable
        caption={key === undefined ? 'Replicas' : `Replicas of key ${key}`}
        titles={[
          'Replica',
          'Status',
          { title: 'Value', field: 'value' },
          'Freshness',
          'In write quorum',
          'In read quorum',
          hasHints && { title: 'Hints', field: 'hints' },
          sides.length > 0 && 'Partition side',
          notes.size > 0 && (config.votes ? 'Votes' : 'Order of writes'),
        ]}
        rows={config.nodes.map((name) => {
          const state = asQuorumReplicaState(frame.state(name))
          const isOther = placed !== undefined && !placed.includes(name)
          const copy = key === undefined ? undefined : state?.copies[key]
          const cells = [
            name,
            frame.status(name) === 'up' ? 'up' : 'down',
            isOther ? '' : formatReplicaValue(copy),
            isOther ? 'not in the replica set' : formatReplicaFreshness(replicaFreshnessOf(copy, latest)),
            writeQuorumOf(put).includes(name) && '✓',
            readQuorumOf(get).includes(name) && '✓',
            state?.hints.map(formatHandoffHint).join(', '),
            findPartitionSide(sides, name)?.letter,
            notes.get(name)?.text,
          ]
          return { 'data-row': name, cells }
        })}
      />
      <DataTable
        caption="Client operations"
        titles={['Client', 'Operation', 'Waits for', 'Received', 'Result']}
        rows={[putRow, getRow].filter((row) => row !== undefined)}
      />
      {comparison && <MerkleComparisonTable shown={comparison} />}
    </TableView>
  )
}
