import type { ReactElement } from 'react'
import { formatCount } from '../../../engine/text/plural.ts'
import {
  countReplicaSetsByVotesAndSize,
  countToleratedReplicaFailures,
  distributionOfLiveVotes,
  probabilityOfNoQuorum,
} from '../../../experiments/quorum/voting.ts'
import {
  formatAvailabilityPercent,
  formatLiveSetsProbabilityFormula,
  formatProbabilityAsPercent,
} from '../../../problems/quorum/probabilityText.ts'
import type { QuorumSystem } from '../../../problems/quorum/quorumSystem.ts'
import { ExerciseSection } from '../../../ui/exercise/ExerciseSection.tsx'
import { Table } from '../../../ui/table/Table.tsx'
import styles from './QuorumTables.module.css'

/** Shows how likely reads and writes are to find a quorum if each replica is down with probability `p`. */
export function AvailabilityTables({ system, p }: { system: QuorumSystem; p: number }): ReactElement {
  const { voteCounts, votes, totalVotes, w, r } = system
  const noun = votes ? 'vote' : 'replica'
  const readBlocked = probabilityOfNoQuorum(voteCounts, r, p)
  const writeBlocked = probabilityOfNoQuorum(voteCounts, w, p)
  const operations = [
    { name: 'Read', need: r, blocked: readBlocked },
    { name: 'Write', need: w, blocked: writeBlocked },
  ]
  const setCounts = countReplicaSetsByVotesAndSize(voteCounts)
  const cases = distributionOfLiveVotes(voteCounts, p)
    .map((probability, live) => ({ probability, live }))
    .filter(({ probability }) => probability > 0)
    .reverse()
  return (
    <>
      {w + r <= totalVotes && (
        <p className={styles.note}>
          R + W is not greater than {totalVotes}, so an overlap of the quorums is not guaranteed.
        </p>
      )}
      <ExerciseSection title="Availability" subtitle="if replicas fail independently">
        <Table
          titles={['Operation', 'Needs', 'Available', 'Probability of blocking', 'Always tolerates']}
          rows={operations.map(({ name, need, blocked }) => [
            name,
            formatCount(need, noun),
            <b key="available">{formatAvailabilityPercent(blocked)}</b>,
            formatProbabilityAsPercent(blocked),
            formatCount(countToleratedReplicaFailures(voteCounts, need), 'failure'),
          ])}
        />
      </ExerciseSection>
      <ExerciseSection
        title="Calculation"
        subtitle={`with p = ${formatProbabilityAsPercent(p)}`}
        explanation="Each term is the number of ways to choose the live replicas, times (1 − p) for each live replica, times p for each replica that is down. An operation’s probability of blocking is the sum of the rows in which it is blocked."
      >
        <Table
          titles={[votes ? 'Votes of live replicas' : 'Live replicas', 'Formula', 'Probability', 'Read', 'Write']}
          rows={cases.map(({ live, probability }) => [
            live,
            formatLiveSetsProbabilityFormula(setCounts[live] ?? [], p),
            formatProbabilityAsPercent(probability),
            ...operations.map(({ name, need }) => (live >= need ? 'available' : <b key={name}>blocked</b>)),
          ])}
        />
      </ExerciseSection>
    </>
  )
}
