import { formatCount } from '../../engine/text/plural.ts'
import {
  createPartialWriteScript,
  numberedReplicaNames,
  type QuorumRequestOutcome,
  replaceQuorumKeyStepHeadlines,
  runQuorumScript,
} from '../../experiments/quorum/requestRun.ts'
import type { ProblemDefinition, SolvedProblem } from '../definition.ts'
import type { ProblemPart } from '../problem.ts'
import { createKnownMistakeExplainer, createNumberInput } from '../problem.ts'
import { FAILURE_COUNT, REPLICA_COUNT } from '../quantity.ts'
import { quorumSystem } from './quorumSystem.ts'
import { drawReplicaRows } from './replicaRows.ts'

interface Sizes {
  readonly n: number
  readonly w: number
  readonly r: number
}

/** The requests whose results answer the questions, in the order of the run. */
type Evidence = readonly [
  initialWrite: QuorumRequestOutcome,
  write: QuorumRequestOutcome,
  givenRead: QuorumRequestOutcome,
  tooSmallRead: QuorumRequestOutcome,
  smallestRead: QuorumRequestOutcome,
  otherWrite: QuorumRequestOutcome,
  blockedWrite: QuorumRequestOutcome,
]

/**
 * Asks which guarantees follow from N, W and R. The answers come from a run that tries the worst case of each question.
 */
export const quorumOverlapProblem: ProblemDefinition<Sizes> = {
  fields: quorumSystem.fields,
  propose: quorumSystem.propose,
  parse(fields) {
    const { votes, n, w, r } = quorumSystem.parse(fields)
    if (votes) fields.refuse('votes', 'This question counts replicas. Remove the votes, or choose another question.')
    return { n, w, r }
  },
  format: ({ n, w, r }) => ({ n, votes: '', w, r }),
  generate(random) {
    const n = random.integer(6, 10)
    const w = random.integer(3, n - 2)
    // Choose R larger than necessary, because one question asks for the smallest R that guarantees an overlap.
    return { n, w, r: random.integer(n - w + 2, n - 1) }
  },
  solve,
}

function solve({ n, w, r }: Sizes): SolvedProblem {
  const nodes = numberedReplicaNames(n)
  const [writeQuorum, others] = [nodes.slice(0, w), nodes.slice(w)]
  const run = runQuorumScript('Quorum overlap', { nodes, w, r }, [
    { do: 'put', value: 'v1', level: 'ALL' },
    ...createPartialWriteScript(writeQuorum, nodes, 'v2'),
    { do: 'get', from: nodes.slice(-r) },
    // If W = N, no replica lies outside the write quorum, so this read asks one replica.
    { do: 'get', level: others.length || 1, from: w < n ? others : nodes.slice(-1) },
    { do: 'get', level: others.length + 1, from: nodes.slice(w - 1) },
    ...createPartialWriteScript(others, nodes, 'v3'),
    { do: 'crash', nodes: nodes.slice(w - 1) },
    { do: 'put', value: 'v4' },
  ])
  const evidence = run.outcomes as Evidence
  const parts = createParts({ n, w, r }, evidence)
  const [sharedReplicas, smallestR, toleratedFailures, writesOverlap] = parts.map(({ expected }) => expected)
  const rules = 'A write quorum is any set of W replicas, and a read quorum is any set of R replicas.'
  const [, write, read] = evidence
  const mark = (members: readonly string[], letter: string) =>
    nodes.map((name) =>
      members.includes(name) ? ({ text: letter, tone: isShared(name) ? 'changed' : 'ink' } as const) : undefined,
    )
  const isShared = (name: string) => write.repliedBy.includes(name) && read.repliedBy.includes(name)
  const overlap =
    sharedReplicas === 0
      ? 'A read quorum and a write quorum *need not overlap*'
      : `A read quorum and a write quorum share at least *${formatCount(Number(sharedReplicas), 'replica')}*`
  return {
    headline: `A key has N = ${n} replicas, with W = ${w} and R = ${r}. What do these quorum sizes guarantee?`,
    rules,
    hints: ['Two quorums share the fewest replicas when they are chosen from opposite ends of the list of replicas.'],
    prompt: `A key has N = ${n} replicas. A write needs W = ${w} replicas, and a read needs R = ${r} replicas. ${rules} What is the smallest number of replicas that a read quorum and a write quorum share? What is the smallest R that guarantees an overlap with this W? How many replicas can be down while writes still succeed? Do two write quorums always overlap?`,
    given: { n, w, r },
    answer: { sharedReplicas, smallestR, toleratedFailures, writesOverlap: writesOverlap === 'Yes' },
    scenario: replaceQuorumKeyStepHeadlines(run, new Map(parts.map(({ at = '', explanation }) => [at, explanation])))
      .scenario,
    partsTitle: 'Guarantees',
    parts,
    worked: {
      headline: `${overlap}, and writes tolerate *${formatCount(Number(toleratedFailures), 'failure')}*.`,
    },
    draw: (submitted) =>
      submitted === undefined
        ? drawReplicaRows(nodes, `${n} replicas, named N1 to N${n}.`, [
            {
              title: `N = ${n} replicas. A write needs ${w}, and a read needs ${r}.`,
              cells: nodes.map(() => ({ text: '', tone: 'ink' })),
            },
          ])
        : drawReplicaRows(
            nodes,
            `In the worst case, the quorums share ${read.repliedBy.filter(isShared).join(', ') || 'no replica'}.`,
            [
              { title: `A write quorum (W = ${w})`, cells: mark(write.repliedBy, 'W') },
              { title: `The read quorum with the least overlap (R = ${r})`, cells: mark(read.repliedBy, 'R') },
            ],
          ),
  }
}

function createParts({ n, w, r }: Sizes, evidence: Evidence): ProblemPart[] {
  const [, write, givenRead, tooSmallRead, smallestRead, otherWrite, blockedWrite] = evidence
  const shared = givenRead.repliedBy.filter((name) => write.repliedBy.includes(name)).length
  const smallest = (tooSmallRead.isStale ? smallestRead : tooSmallRead).repliedBy.length
  const tolerated = (blockedWrite.isOk ? blockedWrite : write).replicas.filter(({ isUp }) => !isUp).length

  return [
    {
      label: 'Fewest replicas shared by a read and a write',
      input: createNumberInput({ ...REPLICA_COUNT, labels: ['overlap'] }),
      expected: shared,
      working: shared > 0 ? `${w} + ${r} − ${n} = ${shared}` : `${w} + ${r} ≤ ${n}`,
      explanation:
        shared > 0
          ? `Only ${formatCount(n - w, 'replica lies', 'replicas lie')} outside a write quorum, so a read of ${formatCount(r, 'replica')} shares at least ${shared} with it.`
          : 'The quorums can share 0 replicas, because a whole read quorum fits outside a write quorum. A read can be stale.',
      diagnose: createKnownMistakeExplainer([
        [Math.min(w, r), 'That is the largest possible overlap. The question asks for the smallest.'],
        [1, `The quorums share only one replica if W + R = N + 1. Here W + R is ${shared > 0 ? 'larger' : 'smaller'}.`],
      ]),
      at: givenRead.at,
    },
    {
      label: `Smallest R that always overlaps W = ${w}`,
      input: createNumberInput(REPLICA_COUNT),
      expected: smallest,
      working: `${n} − ${w} + 1 = ${smallest}`,
      explanation: `A write can miss ${formatCount(n - w, 'replica')}, so a read needs one more than that: R = ${smallest}.`,
      diagnose: createKnownMistakeExplainer([
        [n - w, 'With that R, W + R equals N, so a read can use exactly the replicas that the write missed.'],
        [Math.floor(n / 2) + 1, 'That is a majority of the replicas, but the smallest R depends on W.'],
      ]),
      at: smallestRead.at,
    },
    {
      label: 'Failures that writes tolerate',
      input: createNumberInput(FAILURE_COUNT),
      expected: tolerated,
      working: `${n} − ${w} = ${tolerated}`,
      explanation: `A write needs ${w} of the ${n} replicas, so ${formatCount(tolerated, 'replica')} can be down. One more failure blocks it.`,
      diagnose: createKnownMistakeExplainer([
        [n - w + 1, `With that many failures, only ${w - 1} replicas are up, which is one too few.`],
        [n - r, 'That is N − R, the number of failures that reads tolerate.'],
        [w - 1, 'That is W − 1, the number of lost disks that a completed write survives.'],
      ]),
      at: write.at,
    },
    {
      label: 'Do two write quorums always overlap?',
      input: { kind: 'choice', options: ['Yes', 'No'] },
      expected: otherWrite.isOk ? 'No' : 'Yes',
      working: `${w} + ${w} ${otherWrite.isOk ? '≤' : '>'} ${n}`,
      explanation: otherWrite.isOk
        ? `Two write quorums need not overlap, because the ${n - w} replicas outside one are enough for another.`
        : `Two write quorums always overlap, because the ${n - w} replicas outside one are too few for another.`,
      diagnose: () =>
        2 * w === n
          ? 'Exactly half of the replicas is not a majority. The rule is W > N/2.'
          : 'Two writes overlap if W > N/2. The value of R does not matter.',
      at: otherWrite.at,
    },
  ]
}
