import { formatCount } from '../../../../engine/text/plural.ts'
import { type QuorumRequestOutcome, runQuorumScript } from '../../../../experiments/quorum/requestRun.ts'
import { formatQuorumSize } from '../../../../narration/quorum/phrases.ts'
import type { QuorumExerciseSystem } from '../../../../page-models/quorum/exercise/exerciseState.ts'
import { parseQuorumRequestList, QUORUM_REQUEST_SYNTAX } from '../../../../page-models/quorum/exercise/requestList.ts'
import { countVotes } from '../../../../protocols/quorum/votes.ts'
import { ExerciseSection } from '../../../../ui/exercise/ExercisePage.tsx'
import { Table } from '../../../../ui/table/Table.tsx'
import type { QuorumExerciseAnswerProps } from './answer.ts'
import styles from './QuorumExercisePage.module.css'

/** Runs the user's requests, and shows each result with the values on the replicas. */
export function buildAnswerForQuorumRequests(system: QuorumExerciseSystem, text: string): QuorumExerciseAnswerProps {
  const entries = parseQuorumRequestList(text, system)
  // A valid list becomes invalid if the user removes a replica that it names.
  if (!entries.ok)
    return {
      question: 'Requests',
      headline: 'Correct the list of requests to see the answer.',
      note: QUORUM_REQUEST_SYNTAX,
      scenario: undefined,
      children: null,
    }
  const replicaTitle = (name: string) => (
    <>
      {name} {system.votes && <small>{formatCount(countVotes([name], system.votes), 'vote')}</small>}
    </>
  )
  const { outcomes, scenario } = runQuorumScript('Your requests', system, entries.value)
  return {
    question: 'Requests',
    headline: summarizeOutcomes(outcomes),
    note: QUORUM_REQUEST_SYNTAX,
    scenario: () => scenario,
    children: (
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
    ),
  }
}

function OutcomeRow({ outcome }: { outcome: QuorumRequestOutcome }) {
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

function summarizeOutcomes(outcomes: readonly QuorumRequestOutcome[]): string {
  const ok = outcomes.filter(({ isOk }) => isOk).length
  const stale = outcomes.filter(({ isStale }) => isStale).length
  const staleText = stale === 0 ? 'no read is stale' : `*${formatCount(stale, 'read is', 'reads are')} stale*`
  return `*${ok} of ${formatCount(outcomes.length, 'request')}* ${ok === 1 ? 'reaches' : 'reach'} a quorum, and ${staleText}.`
}
