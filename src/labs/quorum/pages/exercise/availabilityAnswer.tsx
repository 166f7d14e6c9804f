import { formatCount } from '../../../../engine/text/plural.ts'
import {
  countReplicaSetsByVotesAndSize,
  countToleratedReplicaFailures,
  distributionOfLiveVotes,
  probabilityOfNoQuorum,
} from '../../../../experiments/quorum/voting.ts'
import type { QuorumExerciseSystem } from '../../../../page-models/quorum/exercise/exerciseState.ts'
import { simulateCrashesUntilNoQuorum } from '../../../../problems/quorum/exerciseRuns.ts'
import { ExerciseSection } from '../../../../ui/exercise/ExercisePage.tsx'
import { Table } from '../../../../ui/table/Table.tsx'
import type { QuorumExerciseAnswerProps } from './answer.ts'
import {
  formatAvailabilityPercent,
  formatLiveSetsProbabilityFormula,
  formatProbabilityAsPercent,
} from './probabilityText.ts'

/** Shows how likely reads and writes are to find a quorum if each replica is down with probability `p`. */
export function buildAnswerForQuorumAvailability(system: QuorumExerciseSystem, p: number): QuorumExerciseAnswerProps {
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
  return {
    question: 'Availability',
    headline: `If each replica is down ${formatProbabilityAsPercent(p)} of the time, *${formatProbabilityAsPercent(readBlocked)}* of reads and *${formatProbabilityAsPercent(writeBlocked)}* of writes block. Reads are ${formatAvailabilityPercent(readBlocked)} available, and writes ${formatAvailabilityPercent(writeBlocked)}.`,
    note:
      w + r <= totalVotes && `R + W is not greater than ${totalVotes}, so an overlap of the quorums is not guaranteed.`,
    scenario: () => simulateCrashesUntilNoQuorum(system).scenario,
    children: (
      <>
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
    ),
  }
}
