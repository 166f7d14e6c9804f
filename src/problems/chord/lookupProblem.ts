import { narratedChordProtocol } from '../../narration/chord/protocol.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { toCheckedDhtLookup } from '../../protocols/dht/lookupResults.ts'
import type { ProblemFigure } from '../figure.ts'
import { runScenarioAndObserveSteps } from '../observedRun.ts'
import type { PracticeProblem, ProblemPart, ProblemPartValue, SubmittedProblemAnswers } from '../problem.ts'
import { NUMERIC_ANSWER_INPUT } from '../problem.ts'
import { createProblemRandomGenerator, type ProblemRandomGenerator } from '../problemRandom.ts'
import { explainLookupHop, explainWrongLookupPath, type LookupPathQuestion } from './lookupHops.ts'
import { createPracticeRing, fingersOnPracticeRing, firstNodeAtOrAfter, lastNodeBefore } from './ring.ts'
import { drawPracticeRing, type RingProblemArrow } from './ringFigure.ts'
import { createChordProblemStartKeyStep, createRingScenario } from './ringScenario.ts'
import { describePracticeRing, formatIdsWithNoun } from './ringText.ts'
import { explainWrongSuccessor } from './successorMistakes.ts'

const TYPE = 'chord-lookup'
const BITS = 6

const RULES = [
  'If the key lies after a node and at or before its successor, the node forwards the lookup to that successor, which owns the key.',
  'Otherwise, it forwards the lookup to its farthest finger that lies strictly before the key.',
  `Finger i of node n is the first node at or after (n + 2ⁱ) mod ${2 ** BITS}, for i = 0 to ${BITS - 1}.`,
  'The path includes the starting node and ends at the owner.',
].join(' ')

export function generateLookupProblem(seed: number): PracticeProblem {
  const task = chooseTask(createProblemRandomGenerator(TYPE, seed))
  const { bits, nodes, from, key } = task
  const scenario = createRingScenario(`Node ${from} looks up key ${key}`, task, [key], [{ do: 'lookup', from, key }])
  const run = runScenarioAndObserveSteps(narratedChordProtocol, scenario, (world) => ({
    steps: world.steps,
    path: world.operations.flatMap((operation) => toCheckedDhtLookup(operation).path),
  }))
  const { path } = run.last
  const owner = path.at(-1) as DhtId
  // Each step of the run is one hop, so the node at position i of the path handles the lookup in step i + 1.
  const hopSteps = path.slice(0, -1).map((node, i) => ({
    at: run.firstStepWhere(({ steps }) => steps === i + 1),
    label: `Hop ${i + 1}`,
    check: [
      { path: 'event.node', equals: node },
      { path: `nodes.${node}.fingers`, equals: fingersOnPracticeRing(task, node) },
    ],
    claim: explainLookupHop(task, node, path[i + 1] as DhtId).replace(/node \d+(?=\.$)/, '*$&*'),
  }))
  const pathText = path.join(' → ')
  const parts: ProblemPart[] = [
    {
      label: `First hop from node ${from}`,
      input: NUMERIC_ANSWER_INPUT,
      expected: path[1] as DhtId,
      explanation: explainLookupHop(task, from, path[1] as DhtId),
      diagnose: (value) => (typeof value === 'number' ? explainWrongLookupPath(task, path, [from, value]) : undefined),
      at: run.firstStepWhere(({ steps }) => steps === 1),
    },
    {
      label: `Owner of key ${key}`,
      input: NUMERIC_ANSWER_INPUT,
      expected: owner,
      explanation: `Key ${key} belongs to node ${owner}, the first node at or after the key.`,
      diagnose: (value) => explainWrongSuccessor(task, key, `key ${key}`, value),
      at: 'end',
    },
    {
      label: `Path from node ${from} to the owner`,
      input: { kind: 'list' },
      expected: path,
      explanation: `The path is ${pathText}. Fingers lead to the key’s predecessor, node ${path.at(-2)}, which forwards the lookup to the owner.`,
      diagnose: (value) => (typeof value === 'object' ? explainWrongLookupPath(task, path, value) : undefined),
      at: 'end',
      findStepOfMistake(value) {
        const hops = listEnteredHops(task, value)
        return hopSteps.find((_, i) => hops[i] !== path[i + 1])?.at
      },
    },
  ]
  const keySteps = [
    createChordProblemStartKeyStep(
      'operations.length',
      0,
      `Node [${from}] will *look up key ${key}* with the help of finger tables.`,
    ),
    ...hopSteps,
    {
      at: 'end',
      label: 'Owner found',
      check: [{ path: 'operations.0.path', equals: path }],
      claim: `Node [${owner}] owns key ${key}. The lookup took the path *${pathText}*.`,
    },
  ]
  return {
    type: TYPE,
    seed,
    headline: `Trace a lookup of key ${key} from [${from}]. IDs have m = ${bits} bits.`,
    rules: RULES,
    prompt: `${describePracticeRing(task)} Find the path of a lookup for key ${key} that starts at node ${from}. ${RULES}`,
    given: { bits, nodes, from, key },
    answer: path,
    scenario: { ...scenario, beats: keySteps },
    partsTitle: `Lookup of key ${key}`,
    parts,
    draw: (submitted) => drawLookup(task, path, submitted),
  }
}

/** Chooses a lookup that passes ID 0, skips at least one node, and needs at least two hops along fingers. */
function chooseTask(random: ProblemRandomGenerator): LookupPathQuestion {
  for (;;) {
    const ring = createPracticeRing(random, BITS, random.integer(8, 10))
    const from = random.pick(ring.nodes)
    const key = random.integer(0, 2 ** BITS - 1)
    const owner = firstNodeAtOrAfter(ring, key)
    const nodesBetween = ring.nodes.filter((node) => node > from || node < owner)
    const isOneFingerAway = fingersOnPracticeRing(ring, from).includes(lastNodeBefore(ring, key))
    if (key < from && owner < from && nodesBetween.length >= 5 && !isOneFingerAway) return { ...ring, from, key }
  }
}

function drawLookup(
  task: LookupPathQuestion,
  path: readonly DhtId[],
  submitted?: SubmittedProblemAnswers,
): ProblemFigure {
  const keyLegend = { text: 'Box: the key', tone: 'key' } as const
  const given = {
    ring: task,
    mainNode: task.from,
    description: describePracticeRing(task),
    keys: [{ id: task.key, tone: 'key' } as const],
    legend: [keyLegend],
  }
  if (submitted === undefined) return drawPracticeRing(given)
  const arrows = path.slice(1).map((to, i): RingProblemArrow => ({ from: path[i] as DhtId, to, tone: 'ink' }))
  const wrongHop = firstWrongHop(task, path, submitted)
  return drawPracticeRing({
    ...given,
    description: `${given.description} Arrows show the lookup’s path through the ${formatIdsWithNoun('node', path)}.`,
    arrows: wrongHop === undefined ? arrows : [...arrows, wrongHop],
    legend: [keyLegend, ...(wrongHop === undefined ? [] : [{ text: 'Dashed: your hop', tone: 'wrong' } as const])],
  })
}

/** Returns the student's path without the starting node, which the student may have left out. */
function listEnteredHops({ from }: LookupPathQuestion, entered: ProblemPartValue | undefined): readonly number[] {
  return typeof entered === 'object' ? entered.slice(entered[0] === from ? 1 : 0) : []
}

function firstWrongHop(
  task: LookupPathQuestion,
  path: readonly DhtId[],
  [firstHop, , entered]: SubmittedProblemAnswers,
): RingProblemArrow | undefined {
  const laterHops = listEnteredHops(task, entered)
  const hops = firstHop === path[1] || firstHop === undefined ? laterHops : [firstHop]
  const index = hops.findIndex((node, i) => node !== path[i + 1])
  const from = path[index]
  const to = task.nodes.find((node) => node === hops[index] && node !== from)
  return from === undefined || to === undefined ? undefined : { from, to, tone: 'wrong' }
}
