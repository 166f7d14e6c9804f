// The key steps of the lesson in which the fingers are repaired after a join.
import { sum } from 'd3-array'
import { idsOfItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { formatHopCount } from '../../../protocols/dht/lookupResults.ts'
import { joinItemsWithAnd } from '../../problemText.ts'
import type { ChordRecording, NumberedKeyStep } from '../exerciseKeySteps.ts'
import { fingersOnPracticeRing, type PracticeRing } from '../ring.ts'
import { formatFingerNumbers, formatFingerStartCalculation, formatFingerStartFormula } from '../ringText.ts'
import { type ChordJoinOrFailureAnswer, type ChordSolutionNodeRow, listChangedFingerIndexes } from '../solveExercise.ts'
import type { RepeatedLookup } from './shortenedLookup.ts'

interface FingerRepair {
  /** The ring after the join. */
  readonly ring: PracticeRing
  readonly join: ChordJoinOrFailureAnswer
  /** The tables with stale fingers, in the order of their repair. */
  readonly staleRows: readonly ChordSolutionNodeRow[]
  readonly lookup: RepeatedLookup
}

type UnplacedKeyStep = Omit<NumberedKeyStep, 'step'>
type Check = NumberedKeyStep['check'][number]

/** With more tables, the last of these key steps repairs all the remaining tables. */
const MAX_REPAIR_KEY_STEPS = 3
const MAX_LISTED_STARTS = 3
/** A key step has at most 20 checks. */
const MAX_CHECKED_TABLES = 15
const MAX_CLAIM_LENGTH = 200

const ALL_FINGERS_CORRECT: Check = { path: 'properties.FingersCorrect', equals: 'holds' }
const ALL_SUCCESSORS_CORRECT: Check = { path: 'properties.SuccessorsCorrect', equals: 'holds' }

export function narrateFingerRepair(repair: FingerRepair, recording: ChordRecording): NumberedKeyStep[] {
  const { staleRows } = repair
  // A key step is at the last step of its action, so that it includes all messages of that action.
  const [afterWait, afterLookup, afterNewTable, ...afterRepairs] = recording.steps
    .filter(({ kind }) => kind === 'command')
    .map(({ index }) => index - 1) as [number, number, number, ...number[]]
  const singleCount = staleRows.length > MAX_REPAIR_KEY_STEPS ? MAX_REPAIR_KEY_STEPS - 1 : staleRows.length
  const remainingRows = staleRows.slice(singleCount)
  return [
    { step: 0, ...describeJoinedRing(repair) },
    { step: afterWait, ...describeStaleFingers(repair) },
    { step: afterLookup, ...describeFirstLookup(repair) },
    { step: afterNewTable, ...describeNewTable(repair) },
    ...staleRows
      .slice(0, singleCount)
      .map((row, i) => ({ step: afterRepairs[i] as number, ...describeRepair(repair, row, staleRows.slice(i + 1)) })),
    ...(remainingRows.length === 0
      ? []
      : [{ step: afterRepairs.at(-1) as number, ...describeRemainingRepairs(repair, remainingRows) }]),
    { step: recording.length, ...describeSecondLookup(repair) },
  ].map((keyStep) => ({ ...keyStep, show: { allFingers: true } }))
}

/** Long identifiers can leave no space for the details. */
const appendIfFits = (claim: string, details: string, brief = ''): string =>
  `${claim} ${claim.length + details.length < MAX_CLAIM_LENGTH ? details : brief}`.trim()

const countStaleFingers = (rows: readonly ChordSolutionNodeRow[]): number =>
  sum(rows, (row) => listChangedFingerIndexes(row).length)

const lastStaleIndex = (row: ChordSolutionNodeRow): number => listChangedFingerIndexes(row).at(-1) as number

const formatFinger = ({ firstFinger = 0 }: PracticeRing, index: number): string => `finger ${index + firstFinger}`

const checkTables = (rows: readonly ChordSolutionNodeRow[], state: 'stale' | 'repaired'): Check[] =>
  rows.slice(0, MAX_CHECKED_TABLES).map(({ id, fingers }) => ({
    path: `nodes.${id}.fingers`,
    equals: fingers.map(({ node, old = node }) => (state === 'stale' ? old : node)),
  }))

function describeJoinedRing({
  ring,
  join: { node, predecessor, successor },
  staleRows,
}: FingerRepair): UnplacedKeyStep {
  return {
    label: 'Joined',
    claim: `Node [${node}] has joined, but *no finger points to it yet*. Finger i of node n should point to the first node at or after its start, ${formatFingerStartFormula(ring)}.`,
    subjects: { nodes: [node, predecessor, successor] },
    check: [
      ALL_SUCCESSORS_CORRECT,
      { path: `nodes.${predecessor}.successor`, equals: node },
      { path: `nodes.${node}.successor`, equals: successor },
      { path: `nodes.${node}.fingers.length`, equals: 0 },
      ...checkTables(staleRows, 'stale'),
    ],
    question: `Which fingers should point to node ${node}?`,
  }
}

function describeStaleFingers({ ring, join, staleRows, lookup }: FingerRepair): UnplacedKeyStep {
  const row = staleRows.find(({ id }) => id === lookup.from) ?? (staleRows[0] as ChordSolutionNodeRow)
  const [index, count] = [lastStaleIndex(row), countStaleFingers(staleRows)]
  const stale =
    count === 1 ? '*1 finger is stale*, because it starts' : `*${count} fingers are stale*, because they start`
  const example = `${count === 1 ? 'Finger' : 'For example, finger'} ${index + (ring.firstFinger ?? 0)} of node [${row.id}]`
  return {
    label: 'Stale fingers',
    claim: appendIfFits(
      `${stale} in (${join.predecessor}, ${join.node}], the only range with a new owner.`,
      `${example} starts at ${formatFingerStartCalculation(ring, row.id, index)}.`,
    ),
    subjects: { nodes: [row.id, join.node] },
    check: [{ path: `nodes.${join.node}.predecessor`, equals: join.predecessor }, ...checkTables(staleRows, 'stale')],
    question: 'Can a stale finger lead a lookup to the wrong node?',
  }
}

const isShortened = ({ stalePath, repairedPath }: RepeatedLookup): boolean => repairedPath.length < stalePath.length

/** Returns the node at which the two paths of a shortened lookup part, with its table unless it is the new node. */
function findFork({ lookup: { stalePath, repairedPath }, staleRows }: FingerRepair) {
  const id = stalePath.find((_, i) => stalePath[i + 1] !== repairedPath[i + 1]) as DhtId
  return { id, row: staleRows.find((row) => row.id === id) }
}

function describeFirstLookup(repair: FingerRepair): UnplacedKeyStep {
  const { ring, join, lookup } = repair
  const { from, key, stalePath } = lookup
  const hops = formatHopCount(stalePath.length - 1)
  const { id, row } = findFork(repair)
  const cost = `It takes ${hops}.`
  const finger = row && formatFinger(ring, lastStaleIndex(row))
  const obstacle = finger
    ? `${id === from ? `its ${finger}` : `${finger} of node ${id}`} is stale`
    : `node ${join.node} has no fingers`
  return {
    label: 'A lookup',
    claim: appendIfFits(
      `Node [${from}] *still finds key ${key}*: correct successors decide the owner, and fingers only save hops.`,
      isShortened(lookup) ? `But ${obstacle}, so it takes ${hops}.` : cost,
      cost,
    ),
    subjects: { nodes: [...stalePath.slice(0, 1), ...stalePath.slice(-1)] },
    check: [
      ALL_SUCCESSORS_CORRECT,
      { path: 'operations.0.ok', equals: true },
      { path: 'operations.0.path', equals: [...stalePath] },
      ...checkTables(row ? [row] : [], 'stale'),
    ],
  }
}

function describeNewTable({ ring, join: { node } }: FingerRepair): UnplacedKeyStep {
  const [fingers, last] = [fingersOnPracticeRing(ring, node), ring.bits - 1]
  return {
    label: `Node ${node}`,
    claim: appendIfFits(
      `Node [${node}] runs fix_fingers() and *fills its empty table* with the owner of each start.`,
      `Its ${formatFinger(ring, last)} starts at ${formatFingerStartCalculation(ring, node, last)} and points to node [${fingers[last]}].`,
    ),
    subjects: { nodes: [node] },
    check: [{ path: `nodes.${node}.fingers`, equals: fingers }],
  }
}

function describeRepair(
  { ring, join: { node } }: FingerRepair,
  row: ChordSolutionNodeRow,
  laterRows: readonly ChordSolutionNodeRow[],
): UnplacedKeyStep {
  const indexes = listChangedFingerIndexes(row)
  const numbers = formatFingerNumbers(indexes, ring.firstFinger ?? 0)
  const starts = indexes.map((i) => row.fingers[i]?.start as DhtId)
  const where =
    starts.length > MAX_LISTED_STARTS ? `from ${starts[0]} to ${starts.at(-1)}` : `at ${joinItemsWithAnd(starts)}`
  const change =
    indexes.length === 1
      ? `finger ${numbers} starts at ${formatFingerStartCalculation(ring, row.id, lastStaleIndex(row))}, so it *now points`
      : `fingers ${numbers} start ${where}, so they *now point`
  const staleCount = countStaleFingers(laterRows)
  const rest =
    staleCount === 0 ? 'All fingers are correct again.' : `That leaves ${formatCount(staleCount, 'stale finger')}.`
  return {
    label: `Node ${row.id}`,
    claim: `Node [${row.id}] runs fix_fingers(). Its ${change} to node ${node}*. ${rest}`,
    subjects: { nodes: [row.id, node] },
    check: [
      ...checkTables([row], 'repaired'),
      ...(staleCount === 0 ? [ALL_FINGERS_CORRECT] : checkTables(laterRows, 'stale')),
    ],
  }
}

function describeRemainingRepairs({ join }: FingerRepair, rows: readonly ChordSolutionNodeRow[]): UnplacedKeyStep {
  return {
    label: 'Other nodes',
    claim: `${rows.length} more nodes run fix_fingers(). Their ${countStaleFingers(rows)} fingers that start in (${join.predecessor}, ${join.node}] *now point to node ${join.node}*. All fingers are correct again.`,
    subjects: { nodes: [...idsOfItems(rows), join.node] },
    check: [ALL_FINGERS_CORRECT, ...checkTables(rows, 'repaired')],
  }
}

function describeSecondLookup(repair: FingerRepair): UnplacedKeyStep {
  const { join, lookup } = repair
  const { from, key, stalePath, repairedPath } = lookup
  const hops = formatHopCount(repairedPath.length - 1)
  const { id, row } = findFork(repair)
  const shortcut = row
    ? `${id === from ? 'It' : `Node ${id}`} can now jump to node [${join.node}]`
    : `Node [${join.node}] now has fingers`
  const result = isShortened(lookup)
    ? `${shortcut}, so the lookup takes *${hops} instead of ${stalePath.length - 1}*.`
    : `It takes *${hops}, as before*. On this ring, the repair shortens no lookup.`
  return {
    label: 'Again',
    claim: `Node [${from}] looks up key ${key} again. ${result}`,
    subjects: { nodes: [...repairedPath] },
    check: [
      ALL_FINGERS_CORRECT,
      { path: 'operations.0.hops', equals: stalePath.length - 1 },
      { path: 'operations.1.path', equals: [...repairedPath] },
    ],
    question: 'Why may Chord repair its fingers more slowly than its successors?',
  }
}
