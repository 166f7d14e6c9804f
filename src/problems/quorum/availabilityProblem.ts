import { formatCount } from '../../engine/text/plural.ts'
import { countToleratedReplicaFailures, probabilityOfNoQuorum } from '../../experiments/quorum/voting.ts'
import { parseFailureProbability } from '../../page-models/quorum/exercise/exerciseState.ts'
import type { ExerciseDefinition } from '../definition.ts'
import { createNumberInput, expectPercentage, type ProblemPart } from '../problem.ts'
import { FAILURE_COUNT } from '../quantity.ts'
import { simulateCrashesUntilNoQuorum } from './exerciseRuns.ts'
import {
  describeTypedQuorumSystem,
  QUORUM_SIZE_FIELDS,
  QUORUM_VOTES_FIELD,
  readQuorumSizeFields,
  type TypedQuorumSystem,
} from './quorumFields.ts'
import { drawReplicaRows } from './replicaRows.ts'

const HINT = 'A request blocks if the live replicas together have fewer votes than its quorum.'

/** Asks how many failures reads and writes tolerate. If each replica is down with probability `p`, also how often they block. */
export const quorumAvailabilityExercise: ExerciseDefinition<TypedQuorumSystem & { readonly p: number | undefined }> = {
  fields: {
    ...QUORUM_SIZE_FIELDS,
    votes: QUORUM_VOTES_FIELD,
    p: { label: 'Failure probability (optional)', width: 200 },
  },
  example: { n: '5', w: '4', r: '2', votes: '', p: '0.1' },
  parse: (fields) => ({
    ...readQuorumSizeFields(fields),
    p: fields.texts.p?.trim() ? fields.read('p', parseFailureProbability) : undefined,
  }),
  solve(given) {
    const { nodes, voteCounts, totalVotes, w, r, p } = given
    const { scenario, outcomes } = simulateCrashesUntilNoQuorum(given)
    function createParts(noun: string, verb: string, need: number): ProblemPart[] {
      const tolerated = countToleratedReplicaFailures(voteCounts, need)
      const failuresPart = {
        label: `Failures that ${noun}s always tolerate`,
        input: createNumberInput(FAILURE_COUNT),
        expected: tolerated,
        explanation: `A ${noun} needs ${need} of the ${totalVotes} votes. If the replicas with the most votes fail first, ${formatCount(tolerated + 1, 'failure leaves', 'failures leave')} too few.`,
        at: outcomes.find(({ request, isOk }) => request.do === verb && !isOk)?.at,
      }
      if (p === undefined) return [failuresPart]
      const blockingPart = {
        label: `Probability that a ${noun} blocks (%)`,
        ...expectPercentage(probabilityOfNoQuorum(voteCounts, need, p)),
        explanation: `Add up the probabilities of all sets of live replicas with fewer than ${formatCount(need, 'vote')}. A set has the factor 1 − p for each live replica, and p for each other replica.`,
      }
      return [failuresPart, blockingPart]
    }
    const overlapPart = {
      label: `Smallest R that overlaps W = ${w}`,
      input: createNumberInput({ units: ['vote', 'replica', 'node', 'server'] }),
      expected: totalVotes - w + 1,
      working: `${totalVotes} − ${w} + 1`,
      explanation: `R + W must exceed the total of ${formatCount(totalVotes, 'vote')}, so that every read overlaps every write.`,
    }
    const parts = [overlapPart, ...createParts('read', 'get', r), ...createParts('write', 'put', w)]
    const headline = `With ${describeTypedQuorumSystem(given)}, how available are reads and writes?`
    const rules =
      p === undefined
        ? HINT
        : `${HINT} Each replica is down with probability p = ${p}, independently of the others. Round to 3 significant digits.`
    const cells = voteCounts.map((count) => ({ text: String(count), tone: 'ink' }) as const)
    return {
      headline,
      rules,
      hints: [HINT],
      prompt: `${headline} ${rules}`,
      given,
      answer: parts.map(({ expected }) => expected),
      scenario,
      partsTitle: 'Quorums and failures',
      parts,
      draw: () => drawReplicaRows(nodes, `The votes are ${voteCounts.join(', ')}.`, [{ title: 'Votes', cells }]),
    }
  },
}
