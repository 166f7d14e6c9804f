import { formatCount } from '../../../../engine/text/plural.ts'
import {
  countReplicaSetsByVotes,
  countToleratedVoterFailures,
  distributionOfLiveVotes,
  probabilityOfNoQuorum,
} from '../../../../experiments/quorum/voting.ts'
import { ExerciseSection } from '../../../../ui/exercise/ExercisePage.tsx'
import type { QuorumExerciseAnswer } from './answer.ts'
import { runUntilQuorumsAreLost } from './exerciseRuns.ts'
import type { QuorumExerciseSystem } from './exerciseState.ts'
import { formatAvailabilityPercent, formatLiveSetsFormula, formatProbabilityAsPercent } from './probabilityText.ts'

/** Shows how likely reads and writes are to find a quorum if each replica is down with probability `p`. */
export function answerQuorumAvailability(system: QuorumExerciseSystem, p: number): QuorumExerciseAnswer {
  const { voteCounts, votes, totalVotes, w, r } = system
  const noun = votes ? 'vote' : 'replica'
  const [readBlocked, writeBlocked] = [probabilityOfNoQuorum(voteCounts, r, p), probabilityOfNoQuorum(voteCounts, w, p)]
  const operations = [
    { name: 'Read', need: r, blocked: readBlocked },
    { name: 'Write', need: w, blocked: writeBlocked },
  ]
  const setCounts = countReplicaSetsByVotes(voteCounts)
  const cases = distributionOfLiveVotes(voteCounts, p)
    .map((probability, live) => ({ probability, live }))
    .filter(({ probability }) => probability > 0)
    .reverse()
  return {
    question: 'Availability',
    headline: `If each replica is down ${formatProbabilityAsPercent(p)} of the time, *${formatProbabilityAsPercent(readBlocked)}* of reads and *${formatProbabilityAsPercent(writeBlocked)}* of writes block. Reads are ${formatAvailabilityPercent(readBlocked)} available, and writes ${formatAvailabilityPercent(writeBlocked)}.`,
    note:
      w + r <= totalVotes && `R + W is not greater than ${totalVotes}, so an overlap of the quorums is not guaranteed.`,
    scenario: () => runUntilQuorumsAreLost(system).scenario,
    children: (
      <>
        <ExerciseSection title="Availability" subtitle="if replicas fail independently">
          <table>
            <thead>
              <tr>
                <th scope="col">Operation</th>
                <th scope="col">Needs</th>
                <th scope="col">Available</th>
                <th scope="col">Probability of blocking</th>
                <th scope="col">Always tolerates</th>
              </tr>
            </thead>
            <tbody>
              {operations.map(({ name, need, blocked }) => (
                <tr key={name}>
                  <th scope="row">{name}</th>
                  <td>{formatCount(need, noun)}</td>
                  <td>
                    <b>{formatAvailabilityPercent(blocked)}</b>
                  </td>
                  <td>{formatProbabilityAsPercent(blocked)}</td>
                  <td>{formatCount(countToleratedVoterFailures(voteCounts, need), 'failure')}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </ExerciseSection>
        <ExerciseSection
          title="Calculation"
          subtitle={`with p = ${formatProbabilityAsPercent(p)}`}
          explanation="Each term is the number of ways to choose the live replicas, times (1 − p) for each live replica, times p for each replica that is down. An operation’s probability of blocking is the sum of the rows in which it is blocked."
        >
          <table>
            <thead>
              <tr>
                <th scope="col">{votes ? 'Votes of live replicas' : 'Live replicas'}</th>
                <th scope="col">Formula</th>
                <th scope="col">Probability</th>
                {operations.map(({ name }) => (
                  <th key={name} scope="col">
                    {name}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {cases.map(({ live, probability }) => (
                <tr key={live}>
                  <th scope="row">{live}</th>
                  <td>{formatLiveSetsFormula(setCounts[live] ?? [], p)}</td>
                  <td>{formatProbabilityAsPercent(probability)}</td>
                  {operations.map(({ name, need }) => (
                    <td key={name}>{live >= need ? 'available' : <b>blocked</b>}</td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </ExerciseSection>
      </>
    ),
  }
}
