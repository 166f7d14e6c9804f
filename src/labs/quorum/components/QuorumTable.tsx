import type { Frame } from '../../../engine/record/frame.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import {
  formatReplicaValue,
  type QuorumNodeName,
  type QuorumReplicaState,
  type QuorumState,
} from '../../../protocols/quorum/messages.ts'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { MerkleComparisonTable } from '../merkle/MerkleComparisonTable.tsx'
import type { MerkleComparisonView } from '../merkle/merkleComparison.ts'
import {
  type DisplayedOperations,
  formatReplicaFreshness,
  latestVersionsOfKey,
  readQuorumOf,
  replicaFreshnessOf,
  writeQuorumOf,
} from '../model/displayedOperations.ts'
import { findMissedPut, summarizeMissedPut } from '../model/missedPut.ts'
import { findPartitionSide, letteredPartitionSides } from '../model/partitionSides.ts'
import { replicationSchemeNotes } from '../model/schemeNotes.ts'
import { formatGetResult, formatPutStatus } from '../text.ts'
import styles from './QuorumTable.module.css'

const hintsOf = (state: unknown) => (state as Partial<QuorumReplicaState> | undefined)?.hints ?? []

/** The table view of the figure: each replica's value for the key, and the clients' operations. */
export function QuorumTable({
  frame,
  shown,
  replicas,
  placed,
  scheme,
  comparison,
}: {
  frame: Frame<unknown>
  shown: DisplayedOperations
  replicas: readonly QuorumNodeName[]
  /** The replicas of the key. Undefined if there is no key yet. */
  placed: readonly QuorumNodeName[] | undefined
  scheme: QuorumConfig['scheme']
  comparison: MerkleComparisonView | undefined
}) {
  const { key, put, get } = shown
  const latest = latestVersionsOfKey(frame, key)
  const missed = findMissedPut(frame, get)
  const sides = letteredPartitionSides(frame)
  const notes = replicationSchemeNotes(frame, scheme, placed ?? [], key)
  const hasHints = replicas.some((name) => hintsOf(frame.state(name)).length > 0)
  const extra = [
    ...(hasHints ? ['Hints'] : []),
    ...(sides.length > 0 ? ['Partition side'] : []),
    ...(notes.size > 0 ? ['Order of writes'] : []),
  ]
  const [inWrite, inRead] = [writeQuorumOf(put), readQuorumOf(get)]
  return (
    <TableView className={styles.above}>
      <DataTable
        caption={key === undefined ? 'Replicas' : `Replicas of key ${key}`}
        titles={['Replica', 'Status', 'Value', 'Freshness', 'In write quorum', 'In read quorum', ...extra]}
      >
        {replicas.map((name) => {
          const state = frame.state(name) as QuorumState | undefined
          const isOther = placed !== undefined && !placed.includes(name)
          const copy = state?.role === 'replica' && key !== undefined ? state.copies[key] : undefined
          return (
            <tr key={name} data-row={name}>
              <th scope="row">{name}</th>
              <td>{frame.status(name) === 'up' ? 'up' : 'down'}</td>
              <td data-field="value">{isOther ? '' : formatReplicaValue(copy)}</td>
              <td>{isOther ? 'not in the replica set' : formatReplicaFreshness(replicaFreshnessOf(copy, latest))}</td>
              <td>{inWrite.includes(name) ? '✓' : ''}</td>
              <td>{inRead.includes(name) ? '✓' : ''}</td>
              {hasHints && (
                <td data-field="hints">
                  {hintsOf(state)
                    .map(({ home, copy }) => `${formatReplicaValue(copy)} for ${home}`)
                    .join(', ')}
                </td>
              )}
              {sides.length > 0 && <td>{findPartitionSide(sides, name)?.letter}</td>}
              {notes.size > 0 && <td>{notes.get(name)?.text}</td>}
            </tr>
          )
        })}
      </DataTable>
      <DataTable caption={'Client operations'} titles={['Client', 'Operation', 'Waits for', 'Received', 'Result']}>
        {put && (
          <tr>
            <th scope="row">{put.client}</th>
            <td>
              put({put.key}, {put.value})
            </td>
            <td>{formatCount(put.need, 'ack')} (W)</td>
            <td>{put.acks.join(', ')}</td>
            <td>{formatPutStatus(put.status)}</td>
          </tr>
        )}
        {get && (
          <tr>
            <th scope="row">{get.client}</th>
            <td>get({get.key})</td>
            <td>{formatCount(get.need, 'response')} (R)</td>
            <td>{get.answers.map(({ from, copy }) => `${formatReplicaValue(copy)} from ${from}`).join(', ')}</td>
            <td>
              {formatGetResult(get.status, get.copy)}
              {missed && ` (stale: ${summarizeMissedPut(missed)})`}
            </td>
          </tr>
        )}
      </DataTable>
      {comparison && <MerkleComparisonTable shown={comparison} />}
    </TableView>
  )
}
