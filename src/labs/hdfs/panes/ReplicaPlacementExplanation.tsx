import { groups } from 'd3-array'
import type { NamenodeState } from '../../../protocols/hdfs/state.ts'
import { formatBlockMoveReason } from '../../../protocols/hdfs/text/reasonTexts.ts'
import { NodeChip, type NodeChipStyle } from '../../../ui/narration/NodeChip.tsx'
import {
  evaluatePlacementCandidates,
  explainPlacementRule,
  formatPlacementCandidateStatus,
  type PlacementCandidateStatus,
  type ReplicaPlacementCandidate,
} from '../model/placementReasons.ts'
import styles from './HdfsBlockPane.module.css'

/** With more datanodes than this, the list groups them by status. */
const MAX_UNGROUPED_DATANODES = 12

/** Explains why a datanode was chosen for the next replica of a block, or why no datanode can be chosen yet. */
export function ReplicaPlacementExplanation({ block, namenode }: { block: string; namenode: NamenodeState }) {
  const move = namenode.balancing?.moves.find((move) => move.block === block && move.phase === 'copying')
  if (move !== undefined) return <TargetReason to={move.to}>{formatBlockMoveReason(move)}.</TargetReason>
  const lack = namenode.lacking?.find((item) => item.block === block)
  if (lack === undefined) return null
  if (lack.copy === null) {
    return (
      <p className={styles.why}>
        {lack.live === 0
          ? 'No live datanode has a replica. The block is unavailable until a datanode that stores it recovers.'
          : 'This block is waiting for a new replica. Re-replication needs an available datanode to send the block and a datanode with space to store it.'}
      </p>
    )
  }
  const reasons = evaluatePlacementCandidates(namenode, lack)
  const Candidates = reasons.length > MAX_UNGROUPED_DATANODES ? GroupedCandidates : CandidateList
  return (
    <>
      <TargetReason to={lack.copy.to}>{explainPlacementRule(lack.copy.reason)}</TargetReason>
      <Candidates reasons={reasons} />
    </>
  )
}

function TargetReason({ to, children }: { to: string; children: React.ReactNode }) {
  return (
    <p className={styles.why} data-target={to}>
      <b>Why {to}?</b> {children}
    </p>
  )
}

function CandidateList({ reasons }: { reasons: readonly ReplicaPlacementCandidate[] }) {
  return (
    <ul className={styles.reasons} aria-label="Datanodes">
      {reasons.map((reason) => (
        <li
          key={reason.datanode}
          data-reason={`${reason.datanode} ${reason.status}`}
          className={reason.status === 'chosen' ? styles.chosen : ''}
        >
          <NodeChip address={reason.datanode} tone={toneOf(reason.status)} />
          <span>{formatPlacementCandidateStatus(reason)}</span>
        </li>
      ))}
    </ul>
  )
}

const groupOf = ({ status, rack }: ReplicaPlacementCandidate) => (status === 'wrongRack' ? `${status} ${rack}` : status)

function GroupedCandidates({ reasons }: { reasons: readonly ReplicaPlacementCandidate[] }) {
  const rejected = reasons.filter(({ status }) => status !== 'chosen')
  return (
    <dl className={styles.groups}>
      {groups(rejected, groupOf).map(([group, members]) => (
        <div key={group}>
          <dt>{formatPlacementCandidateStatus(members[0] as ReplicaPlacementCandidate)}</dt>
          <dd>{members.map(({ datanode }) => datanode).join(', ')}</dd>
        </div>
      ))}
    </dl>
  )
}

function toneOf(status: PlacementCandidateStatus): NodeChipStyle {
  return status === 'dead' ? 'down' : status === 'chosen' || status === 'eligible' ? 'plain' : 'faint'
}
