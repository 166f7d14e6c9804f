import type { World } from '../../engine/kernel/world.ts'
import { narratedChordProtocol } from '../../narration/chord/protocol.ts'
import type { ChordState } from '../../protocols/chord/messages.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { FigureColorName, ProblemFigure } from '../figure.ts'
import { runScenarioAndObserveSteps } from '../observedRun.ts'
import type { PracticeProblem, ProblemPart } from '../problem.ts'
import { NUMERIC_ANSWER_INPUT } from '../problem.ts'
import { createProblemRandomGenerator } from '../problemRandom.ts'
import {
  describeChangedFinger,
  explainWrongChangedFingerTables,
  explainWrongJoinPredecessor,
  explainWrongJoinSuccessor,
  explainWrongListOfMovedKeys,
} from './joinMistakes.ts'
import {
  type ChordJoinAnswer,
  type ChordJoinQuestion,
  chooseChordJoinQuestion,
  firstChangedFinger,
  ringAfterJoin,
} from './joinTask.ts'
import { lastNodeBefore } from './ring.ts'
import { drawPracticeRing } from './ringFigure.ts'
import { createChordProblemStartKeyStep, createJoinAndStabilizeActions, createRingScenario } from './ringScenario.ts'
import {
  describeFingerTableDefinition,
  describePracticeRing,
  formatIdsWithNoun,
  KEY_OWNERSHIP_RULE_TEXT,
} from './ringText.ts'

const TYPE = 'chord-join'

export function generateJoinProblem(seed: number): PracticeProblem {
  const task = chooseChordJoinQuestion(createProblemRandomGenerator(TYPE, seed))
  const { bits, nodes, keys, joining } = task
  const scenario = createRingScenario(`Node ${joining} joins the ring`, task, keys, [
    ...createJoinAndStabilizeActions(joining, lastNodeBefore(task, joining)),
    { do: 'fixFingers', node: 'all' },
  ])
  const run = runScenarioAndObserveSteps(narratedChordProtocol, scenario, (world) => observeJoin(task, world))
  const answer = run.last as ChordJoinAnswer
  const { successor, predecessor, movedKeys, changedTables } = answer
  const range = `(${predecessor}, ${joining}]`
  const successorPart: ProblemPart = {
    label: `Successor of node ${joining}`,
    input: NUMERIC_ANSWER_INPUT,
    expected: successor,
    explanation: `The successor of node ${joining} is node ${successor}, the next node clockwise.`,
    diagnose: (value) => explainWrongJoinSuccessor(task, value),
    at: run.firstStepWhere((seen) => seen.successor === successor),
  }
  const predecessorPart: ProblemPart = {
    label: `Predecessor of node ${joining}`,
    input: NUMERIC_ANSWER_INPUT,
    expected: predecessor,
    explanation: `The predecessor of node ${joining} is node ${predecessor}, the next node counterclockwise.`,
    diagnose: (value) => explainWrongJoinPredecessor(task, answer, value),
    at: run.firstStepWhere((seen) => seen.predecessor === predecessor),
  }
  const keysPart: ProblemPart = {
    label: `Keys that move to node ${joining}`,
    input: { kind: 'set' },
    expected: movedKeys,
    explanation: `Node ${joining} now owns the range ${range}, so it takes over ${formatIdsWithNoun('key', movedKeys)} from node ${successor}.`,
    diagnose: (value) => explainWrongListOfMovedKeys(task, answer, value),
    at: run.firstStepWhere((seen) => seen.movedKeys.length > 0),
  }
  const tablesPart: ProblemPart = {
    label: 'Existing nodes whose finger tables change',
    input: { kind: 'set' },
    expected: changedTables,
    explanation: `The tables of ${formatIdsWithNoun('node', changedTables)} change, because each has a finger that starts in ${range}.`,
    diagnose: (value) => explainWrongChangedFingerTables(task, answer, value),
    at: 'end',
  }
  const keyStepOf = ({ at, explanation }: ProblemPart, label: string, path: string, equals: number | string) => ({
    at,
    label,
    claim: explanation,
    check: [{ path, equals }],
  })
  // Each step of a run can have only one key step, and the last step is reserved for the summary. So the filter below
  // drops any key step that falls on the last step.
  const keySteps = [
    createChordProblemStartKeyStep(
      `nodes.${joining}`,
      null,
      `Node ${joining} will *join the ring*. Then every node will refresh its finger table.`,
    ),
    keyStepOf(successorPart, `${joining}.succ = ${successor}`, `nodes.${joining}.successor`, successor),
    keyStepOf(keysPart, 'Keys move', `nodes.${joining}.keys.${movedKeys[0]}`, `V${movedKeys[0]}`),
    keyStepOf(predecessorPart, `${joining}.pred = ${predecessor}`, `nodes.${joining}.predecessor`, predecessor),
    ...changedTables.map((node) => ({
      at: run.firstStepWhere((seen) => seen.changedTables.includes(node)),
      label: `Table of node ${node}`,
      check: [{ path: `nodes.${node}.fingers.${firstChangedFinger(task, node)}`, equals: joining }],
      claim: `${describeChangedFinger(task, node)}, which lies in ${range}. The finger *now points to node ${joining}*.`,
    })),
    keyStepOf(tablesPart, 'All tables correct', 'properties.FingersCorrect', 'holds'),
  ].filter(({ at }) => at !== run.lastStep)
  const rules = `Answer for the time when all pointers and fingers are correct again. ${KEY_OWNERSHIP_RULE_TEXT} ${describeFingerTableDefinition(task)}`
  return {
    type: TYPE,
    seed,
    headline: `Find the changes when [${joining}] joins the ring. IDs have m = ${bits} bits.`,
    rules,
    prompt: `${describeRingWithKeys(task)} Node ${joining} joins. Find its successor, its predecessor, the keys that move to it, and the existing nodes whose finger tables change. ${rules}`,
    given: { bits, nodes, keys, joining },
    answer,
    scenario: { ...scenario, beats: keySteps },
    partsTitle: `After node ${joining} has joined`,
    parts: [successorPart, predecessorPart, keysPart, tablesPart],
    draw: (submitted) => (submitted === undefined ? drawBeforeJoin(task) : drawAfterJoin(task, answer)),
  }
}

function observeJoin({ nodes, joining }: ChordJoinQuestion, world: World<ChordState>) {
  const state = world.state(joining)
  return {
    successor: state?.successor,
    predecessor: state?.predecessor,
    movedKeys: Object.keys(state?.keys ?? {}).map(Number),
    // A join changes a finger only by making it point to the new node.
    changedTables: nodes.filter((node) => world.state(node)?.fingers.includes(joining)) as readonly DhtId[],
  }
}

function describeRingWithKeys(task: ChordJoinQuestion): string {
  return `${describePracticeRing(task)} It stores the ${formatIdsWithNoun('key', task.keys)}.`
}

function drawBeforeJoin(task: ChordJoinQuestion): ProblemFigure {
  return drawPracticeRing({
    ring: task,
    description: describeRingWithKeys(task),
    keys: task.keys.map((id) => ({ id, tone: 'key' })),
    legend: [{ text: 'Boxes are keys', tone: 'key' }],
  })
}

function drawAfterJoin(task: ChordJoinQuestion, { movedKeys, changedTables }: ChordJoinAnswer): ProblemFigure {
  const { joining } = task
  const ring = ringAfterJoin(task)
  return drawPracticeRing({
    ring,
    description: `${describePracticeRing(ring)} Node ${joining} now stores the ${formatIdsWithNoun('key', movedKeys)}. Arrows show the new fingers from the ${formatIdsWithNoun('node', changedTables)} to node ${joining}.`,
    mainNode: joining,
    nodeTones: new Map<DhtId, FigureColorName>([[joining, 'new']]),
    keys: task.keys.map((id) => ({ id, tone: movedKeys.includes(id) ? 'new' : 'muted' })),
    arrows: changedTables.map((from) => ({ from, to: joining, tone: 'changed' })),
    legend: [
      { text: 'Arrows: new fingers', tone: 'changed' },
      { text: 'Moved keys', tone: 'new' },
    ],
  })
}
