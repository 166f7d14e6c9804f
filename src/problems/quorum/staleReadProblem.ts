import {
  createPartialWriteScript,
  numberedReplicaNames,
  type QuorumRequestOutcome,
  runQuorumScript,
} from '../../experiments/quorum/requestRun.ts'
import type { ProblemDefinition, SolvedProblem } from '../definition.ts'
import type { ProblemPart, SubmittedProblemAnswers } from '../problem.ts'
import { createNumberInput } from '../problem.ts'
import type { ProblemRandomGenerator } from '../problemRandom.ts'
import { quorumSystem } from './quorumSystem.ts'
import { drawReplicaRows, type ReplicaFigureRow } from './replicaRows.ts'
import { MAX_QUORUM_REQUEST_LINES, parseQuorumRequestList, QUORUM_REQUEST_SYNTAX } from './requestList.ts'
import { type QuorumRequestListQuestion, solveQuorumRequestList, summarizeQuorumReads } from './requestListProblem.ts'

const RULES =
  'Every replica starts with version 1. A write reaches only the replicas shown, and the reads begin after both writes have completed. There is no read repair.'

/** `writes` lists the replicas that versions 2 and 3 reach, and `reads` lists the replicas that each read asks. */
interface StaleReadInstance {
  readonly n: number
  readonly w: number
  readonly r: number
  readonly writes: readonly (readonly string[])[]
  readonly reads: readonly (readonly string[])[]
}

/** Chooses three different reads, of which at least one overlaps the last write and at least one does not. */
function chooseInstance(random: ProblemRandomGenerator): StaleReadInstance {
  for (;;) {
    const n = random.integer(5, 7)
    const w = random.integer(2, 3)
    const r = random.integer(2, Math.min(3, n - w))
    const chooseSet = (size: number) => random.distinctIntegers(size, 1, n).map((number) => `N${number}`)
    const writes = [chooseSet(w), chooseSet(w)]
    const reads = [chooseSet(r), chooseSet(r), chooseSet(r)]
    const overlaps = reads.map((read) => read.some((name) => writes[1]?.includes(name)))
    const areSetsDistinct = new Set([...writes, ...reads].map(String)).size === writes.length + reads.length
    if (areSetsDistinct && overlaps.includes(true) && overlaps.includes(false)) return { n, w, r, writes, reads }
  }
}

export const quorumStaleReadProblem: ProblemDefinition<StaleReadInstance | QuorumRequestListQuestion> = {
  fields: {
    ...quorumSystem.fields,
    requests: { label: `Requests (up to ${MAX_QUORUM_REQUEST_LINES} lines)`, width: 280, lines: 6 },
  },
  help: QUORUM_REQUEST_SYNTAX,
  propose(typed) {
    const texts = quorumSystem.propose(typed)
    // Stored lectures whose screens name no requests show this list, with replica N3.
    const replica = `N${Math.min(3, Number(texts.n))}`
    const requests = `crash ${replica}\nput v1 ALL\nput v2 QUORUM\nrecover ${replica}\nget ONE from ${replica}\nget QUORUM`
    return { ...texts, requests }
  },
  parse(fields) {
    const sizes = quorumSystem.parse(fields)
    const steps = fields.read('requests', (text) => parseQuorumRequestList(text, sizes))
    return { ...sizes, steps, text: fields.texts.requests ?? '' }
  },
  format({ n, w, r, ...requests }) {
    if ('text' in requests) return { n, w, r, votes: requests.voteCounts, requests: requests.text }
    const writes = requests.writes.map((reached, i) => `put ${i + 2} to ${reached.join(', ')}`)
    const reads = requests.reads.map((from) => `get from ${from.join(', ')}`)
    return { n, w, r, votes: '', requests: ['put 1 ALL', ...writes, ...reads].join('\n') }
  },
  generate: chooseInstance,
  solve: (given) => ('text' in given ? solveQuorumRequestList(given) : solveStaleReads(given)),
}

/** Asks which version each of three reads returns when W + R ≤ N. */
function solveStaleReads(given: StaleReadInstance): SolvedProblem {
  const { n, w, r, writes, reads } = given
  const nodes = numberedReplicaNames(n)
  const { outcomes, scenario } = runQuorumScript('Stale read', { nodes, w, r }, [
    { do: 'put', value: '1', level: 'ALL' },
    ...writes.flatMap((reached, i) => createPartialWriteScript(reached, nodes, String(i + 2))),
    ...reads.map((from) => ({ do: 'get', from }) as const),
  ])
  const gets = outcomes.filter(({ request }) => request.do === 'get')
  const answer = summarizeQuorumReads(outcomes)
  const history = [
    ...writes.map((reached, i) => `The write of version ${i + 2} reaches ${reached.join(', ')}.`),
    ...reads.map((from, i) => `Read ${i + 1} asks ${from.join(', ')}.`),
  ].join(' ')
  const writeRows = writes.map(
    (reached, i): ReplicaFigureRow => ({
      quorum: 'write',
      title: `The write of version ${i + 2} reaches:`,
      cells: nodes.map((name) => (reached.includes(name) ? { text: String(i + 2), tone: 'ink' } : undefined)),
    }),
  )
  return {
    headline: `With N = ${n}, W = ${w} and R = ${r}, which version does each read return?`,
    rules: RULES,
    hints: ['A read returns the newest version among the replicas that it asks.'],
    prompt: `A key has N = ${n} replicas, N1 to N${n}, with W = ${w} and R = ${r}. ${history} ${RULES} Which version does each read return, and which reads are stale?`,
    given,
    answer,
    scenario,
    partsTitle: 'Results of the reads',
    parts: [...gets.map(createVersionPart), createStaleReadsPart(gets, answer.staleReads)],
    draw: (submitted) =>
      drawReplicaRows(nodes, history, [...writeRows, ...gets.map((get, i) => drawRead(get, i, submitted))]),
  }
}

function createVersionPart({ value, repliedBy, replicas, at }: QuorumRequestOutcome, index: number): ProblemPart {
  const asked = replicas.filter(({ name }) => repliedBy.includes(name))
  const versions = asked.map((replica) => Number(replica.value))
  return {
    label: `Version that read ${index + 1} returns`,
    input: createNumberInput({ names: ['version', 'v'], labels: ['value'] }),
    expected: Number(value),
    working: `max(${versions.join(', ')}) = ${value}`,
    explanation: `${asked.map((replica) => `${replica.name} has version ${replica.value}`).join(', ')}. The read returns the newest of these, version ${value}.`,
    diagnose(wrong) {
      if (versions.filter((version) => version === wrong).length > versions.length / 2)
        return 'Most responses have that version, but a read takes the newest version, not the most frequent one.'
      if (versions.includes(wrong as number)) return 'One response has that version, but another response is newer.'
      if (wrong === 3) return 'Version 3 is the latest write, but none of the replicas that this read asks received it.'
      return wrong === 1 || wrong === 2
        ? `None of the replicas that this read asks has version ${wrong} now.`
        : undefined
    },
    at,
  }
}

function createStaleReadsPart(gets: readonly QuorumRequestOutcome[], staleReads: readonly number[]): ProblemPart {
  return {
    label: 'Stale reads (their numbers)',
    input: { kind: 'set', names: ['read', 'r', 'get'] },
    expected: staleReads,
    explanation: `${staleReads.length === 1 ? 'Read' : 'Reads'} ${staleReads.join(' and ')} ${staleReads.length === 1 ? 'is' : 'are'} stale, because no replica in the read quorum received version 3, the latest completed write.`,
    diagnose(wrong) {
      const chosen = wrong as readonly number[]
      if (staleReads.some((read) => !chosen.includes(read) && gets[read - 1]?.value === '2'))
        return 'A read that returns version 2 is stale too, because the write of version 3 had completed.'
      return chosen.some((read) => gets[read - 1]?.isStale === false)
        ? 'A read is not stale if at least one of its replicas has the latest version.'
        : undefined
    },
    at: (gets.find(({ isStale }) => isStale) as QuorumRequestOutcome).at,
  }
}

function drawRead(
  { value, isStale, repliedBy, replicas }: QuorumRequestOutcome,
  index: number,
  submitted: SubmittedProblemAnswers | undefined,
): ReplicaFigureRow {
  const cells = replicas.map((replica) => {
    if (!repliedBy.includes(replica.name)) return undefined
    if (submitted === undefined) return { text: '?', tone: 'ink' } as const
    return { text: String(replica.value), tone: replica.value === value ? 'changed' : 'ink' } as const
  })
  if (submitted === undefined) return { title: `Read ${index + 1} asks:`, cells, quorum: 'read' }
  // A wrong answer is marked with text instead of red, because a student could take red to mean "stale".
  const verdict = submitted[index] === Number(value) ? '' : ' Your answer differs.'
  return {
    title: `Read ${index + 1} returns version ${value} (${isStale ? 'stale' : 'up to date'}).${verdict}`,
    cells,
    quorum: 'read',
  }
}
