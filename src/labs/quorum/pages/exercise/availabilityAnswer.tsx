import { formatCount } from '../../../../engine/text/plural.ts'
import {
  countToleratedVoterFailures,
  distributionOfLiveVotes,
  probabilityOfNoQuorum,
} from '../../../../experiments/quorum/voting.ts'
import { ExerciseSection } from '../../../../ui/exercise/ExercisePage.tsx'
import type { QuorumExerciseAnswer } from './answer.ts'
import { runUntilQuorumsAreLost } from './exerciseRuns.ts'
import type { QuorumExerciseSystem } from './exerciseState.ts'

const formatProbability = (probability: number): string => String(Number(probability.toPrecision(6)))

/** Keeps enough digits that a small chance of blocking is never rounded to 100% availability. */
function formatAvailabilityPercent(blocked: number): string {
  if (blocked === 0) return '100%'
  if (blocked < 1e-12) return 'more than 99.9999999999%'
  const digits = Math.min(12, Math.max(4, Math.ceil(-Math.log10(blocked)) + 1))
  return `${Number((100 * (1 - blocked)).toFixed(digits))}%`
}

/** Shows how likely reads and writes are to find a quorum if each replica is down with probability `p`. */
export function answerQuorumAvailability(system: QuorumExerciseSystem, p: number): QuorumExerciseAnswer {
  const { voteCounts, votes, totalVotes, w, r } = system
  const noun = votes ? 'vote' : 'replica'
  const [readBlocked, writeBlocked] = [probabilityOfNoQuorum(voteCounts, r, p), probabilityOfNoQuorum(voteCounts, w, p)]
  const operations = [
    { name: 'Read', need: r, blocked: readBlocked },
    { name: 'Write', need: w, blocked: writeBlocked },
  ]
  const cases = distributionOfLiveVotes(voteCounts, p)
    .map((probability, live) => ({ probability, live }))
    .filter(({ probability }) => probability > 0)
    .reverse()
  return {
    question: 'Availability',
    headline: `If each replica is down with probability ${p}, reads are available *${formatAvailabilityPercent(readBlocked)}* of the time and writes *${formatAvailabilityPercent(writeBlocked)}*.`,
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
                  <td>{formatProbability(blocked)}</td>
                  <td>{formatCount(countToleratedVoterFailures(voteCounts, need), 'failure')}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </ExerciseSection>
        <ExerciseSection
          title="Calculation"
          explanation="An operation’s probability of blocking is the sum of the rows in which it is blocked."
        >
          <table>
            <thead>
              <tr>
                <th scope="col">{votes ? 'Votes of live replicas' : 'Live replicas'}</th>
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
                  <td>{formatProbability(probability)}</td>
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
