import type { ReactElement } from 'react'
import { formatCount } from '../../../engine/text/plural.ts'
import type { QuorumRequestOutcome } from '../../../experiments/quorum/requestRun.ts'
import { formatQuorumSize } from '../../../narration/quorum/phrases.ts'
import type { QuorumSystem } from '../../../problems/quorum/quorumSystem.ts'
import { countVotes } from '../../../protocols/quorum/votes.ts'
import { ExerciseSection } from '../../../ui/exercise/ExerciseSection.tsx'
import { Table } from '../../../ui/table/Table.tsx'
import styles from './QuorumTables.module.css'

interface Props {
  readonly system: QuorumSystem
  readonly outcomes: readonly QuorumRequestOutcome[]
}

/** Shows the result of each request, with the values on the replicas. */
export function RequestsTable({ system, outcomes }: Props): ReactElement {
  const replicaTitle = (name: string) => (
    <>
      {name} {system.votes && <small>{formatCount(countVotes([name], system.votes), 'vote')}</small>}
    </>
  )
  return (
    <ExerciseSection
      title="Results"
      subtitle="with each replica’s value after the request"
      explanation={
        <>
          The highlighted replicas gave the replies that the client used. A write goes to every live replica that its
          client can reach. <b>An unavailable write is not undone</b>, so a later read can return its value.
        </>
      }
    >
      <Table
        className={styles.requests}
        titles={['Request', 'Result', 'Needs', ...system.nodes.map((node) => ({ title: replicaTitle(node) }))]}
      >
        {outcomes.map((outcome) => (
          <OutcomeRow key={outcome.at} outcome={outcome} />
        ))}
      </Table>
    </ExerciseSection>
  )
}

function OutcomeRow({ outcome }: { outcome: QuorumRequestOutcome }): ReactElement {
  const { request, isOk, isStale, value, repliedBy, replicas } = outcome
  const success = request.do === 'put' ? 'ok' : `returns ${value ?? 'NIL'}${isStale ? ' (stale)' : ''}`
  const level =
    typeof request.level === 'number' ? `${request.do === 'put' ? 'W' : 'R'}=${request.level}` : request.level
  return (
    <tr>
      <th scope="row">
        {request.do === 'put' ? `put ${value}` : 'get'} {level}
      </th>
      <td className={isOk && !isStale ? undefined : styles.failed}>
        <b>{isOk ? success : 'unavailable'}</b>
      </td>
      <td>{formatQuorumSize(request, 'replica')}</td>
      {replicas.map(({ name, isUp, value }) => (
        <td key={name} className={isUp ? undefined : styles.down}>
          {repliedBy.includes(name) ? <mark>{value ?? 'NIL'}</mark> : isUp ? (value ?? 'NIL') : 'down'}
        </td>
      ))}
    </tr>
  )
}
