import { distinctItems } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import {
  type QuorumRequestOutcome,
  type QuorumScriptStep,
  runQuorumScript,
} from '../../experiments/quorum/requestRun.ts'
import type { SolvedProblem } from '../definition.ts'
import { describeQuorumSizes, type QuorumSystem } from './quorumSystem.ts'
import { drawReplicaRows } from './replicaRows.ts'
import type { QuorumWorkedTables } from './workedTables.ts'

/** The user's own list of requests, crashes and partitions. */
export interface QuorumRequestListQuestion extends QuorumSystem {
  readonly text: string
  readonly steps: readonly QuorumScriptStep[]
}

const HINT = 'A read returns the newest value in its quorum.'
const RULES = `A write goes to every replica that it can reach, and is not undone if it is unavailable. ${HINT} There is no read repair.`

/** The results of the reads, as the command line prints them. A read without a number as its value has `NaN`. */
export function summarizeQuorumReads(outcomes: readonly QuorumRequestOutcome[]) {
  const gets = outcomes.filter(({ request }) => request.do === 'get')
  return {
    versions: gets.map(({ value }) => Number(value ?? undefined)),
    staleReads: gets.flatMap(({ isStale }, i) => (isStale ? [i + 1] : [])),
  }
}

/** Asks for the result of each request. */
export function solveQuorumRequestList(question: QuorumRequestListQuestion): SolvedProblem {
  const { n, w, r, nodes, text, steps } = question
  const { outcomes, scenario } = runQuorumScript('Your requests', question, steps)
  const values = distinctItems(steps.flatMap((step) => (step.do === 'put' ? `Returns ${step.value}` : [])))
  const parts = outcomes.map(({ request, isOk, value, at }, i) => {
    const isPut = request.do === 'put'
    const success = isPut ? 'Succeeds' : value === null ? 'Finds no value' : `Returns ${value}`
    return {
      label: `Request ${i + 1}: ${isPut ? `put ${value}` : 'get'}`,
      input: {
        kind: 'choice',
        options: [...(isPut ? ['Succeeds'] : [...values, 'Finds no value']), 'Unavailable'],
      } as const,
      expected: isOk ? success : 'Unavailable',
      explanation: scenario.beats[i]?.claim.replaceAll('*', '') ?? '',
      at,
    }
  })
  const rows = outcomes.map(({ replicas, repliedBy }, i) => ({
    title: `${parts[i]?.label}. ${parts[i]?.expected}.`,
    cells: replicas.map(({ name, isUp, value }) =>
      isUp ? ({ text: value ?? '–', tone: repliedBy.includes(name) ? 'changed' : 'ink' } as const) : undefined,
    ),
  }))
  const headline = `With ${describeQuorumSizes(question)}, what is the result of each request?`
  return {
    headline,
    rules: RULES,
    hints: [HINT],
    prompt: `${headline}\n${text}\n${RULES}`,
    given: { n, w, r, requests: text },
    answer: summarizeQuorumReads(outcomes),
    scenario,
    partsTitle: 'Results of the requests',
    parts,
    worked: workOutRequests(question, outcomes),
    draw: (submitted) =>
      drawReplicaRows(
        nodes,
        'The value on each live replica after each request. The replicas that replied are highlighted.',
        submitted
          ? rows
          : [{ title: 'At the start, no replica has a value.', cells: nodes.map(() => ({ text: '–', tone: 'ink' })) }],
      ),
  }
}

function workOutRequests(system: QuorumSystem, outcomes: readonly QuorumRequestOutcome[]): SolvedProblem['worked'] {
  const ok = outcomes.filter(({ isOk }) => isOk).length
  const stale = outcomes.filter(({ isStale }) => isStale).length
  const staleText = stale === 0 ? 'no read is stale' : `*${formatCount(stale, 'read is', 'reads are')} stale*`
  return {
    headline: `*${ok} of ${formatCount(outcomes.length, 'request')}* ${ok === 1 ? 'reaches' : 'reach'} a quorum, and ${staleText}.`,
    results: { successfulRequests: ok, staleReads: stale },
    tables: { kind: 'requests', system, outcomes } satisfies QuorumWorkedTables,
    hidesFigure: true,
  }
}
