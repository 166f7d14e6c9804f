import { idsOfItems } from '../../engine/text/collections.ts'
import { type DhtId, sortIdsAscending } from '../../protocols/dht/identifiers.ts'
import type { ProblemFigure } from '../figure.ts'
import type { ChordExercise } from './chordExercise.ts'
import { drawIdentifierRing, type RingProblemArrow } from './ringFigure.ts'
import {
  describePracticeRing,
  describeRingWithKeys,
  formatChordQuestion,
  formatFingerNumbers,
  formatIdsWithNoun,
} from './ringText.ts'
import { type ChordExerciseSolution, listChangedFingerIndexes } from './solveExercise.ts'

/** If more finger tables than this change, the arrows to the fingers' old targets are left out to avoid clutter. */
const MAX_TABLES_WITH_OLD_ARROWS = 2
const NODE_TONES = { plain: 'ink', faint: 'muted', joining: 'new', down: 'wrong' } as const

/** Returns how a node is drawn. The nodes that the answer does not involve are faint. */
export function chipStyleOfExerciseNode({ answer }: ChordExerciseSolution, id: DhtId): keyof typeof NODE_TONES {
  if (answer.kind === 'lookup') return id === answer.from || answer.hops.some(({ to }) => to === id) ? 'plain' : 'faint'
  if (id === answer.node) return answer.kind === 'join' ? 'joining' : 'down'
  return id === answer.successor || answer.changedRows.some((row) => row.id === id) ? 'plain' : 'faint'
}

/** Draws the ring and its keys before the lookup, join or failure. */
export function drawGivenChordRing({ bits, nodes, keys, notation, question }: ChordExercise): ProblemFigure {
  const ring = { bits, nodes, notation }
  return drawIdentifierRing({
    ring,
    description: describeRingWithKeys({ ...ring, keys }),
    mainNode: question.kind === 'lookup' ? question.from : undefined,
    keys: keys.map((id) => ({ id, tone: 'key' })),
    legend: keys.length === 0 ? [] : [{ text: 'Boxes are keys', tone: 'key' }],
  })
}

/** Draws the hops of a lookup, or the range and the fingers that a join or failure changes. */
export function drawChordSolution(solution: ChordExerciseSolution, wrongHop?: RingProblemArrow): ProblemFigure {
  const { exercise, rows, answer } = solution
  const isLookup = answer.kind === 'lookup'
  const ring = { ...exercise, nodes: sortIdsAscending(new Set([...exercise.nodes, ...idsOfItems(rows)])) }
  const markedKeys = isLookup ? [answer.key] : answer.movedKeys
  const arrows = listArrows(solution)
  const summary = isLookup
    ? `The path leads through the ${formatIdsWithNoun('node', [answer.from, ...answer.hops.map(({ to }) => to)])}.`
    : `Arrows show the changed fingers of the ${formatIdsWithNoun('node', idsOfItems(answer.changedRows))}.`
  return drawIdentifierRing({
    ring,
    description: `${describePracticeRing(ring)} ${formatChordQuestion(exercise)}. ${summary}`,
    mainNode: isLookup ? answer.from : undefined,
    styleOfNode: (id) => ({
      tone: NODE_TONES[chipStyleOfExerciseNode(solution, id)],
      isDashed: !isLookup && id === answer.node,
    }),
    keys: exercise.keys.map((id) => ({ id, tone: markedKeys.includes(id) ? 'key' : 'muted' })),
    ranges: isLookup ? [] : [{ from: answer.predecessor, to: answer.node, tone: 'changed' }],
    arrows: wrongHop ? [...arrows, wrongHop] : arrows,
    legend: [
      { text: 'Boxes are keys', tone: 'key' },
      ...(wrongHop ? [{ text: 'Dashed: your hop', tone: 'wrong' } as const] : []),
    ],
  })
}

function listArrows({ exercise: { firstFinger }, answer }: ChordExerciseSolution): RingProblemArrow[] {
  if (answer.kind === 'lookup')
    return answer.hops.map(({ from, to }, i) => ({ from, to, tone: 'ink', text: `hop ${i + 1}` }))
  const { predecessor, oldOwner, newOwner, changedRows } = answer
  return changedRows
    .flatMap((row): RingProblemArrow[] => {
      const text = `i = ${formatFingerNumbers(listChangedFingerIndexes(row), firstFinger).replace(' and', ',')}`
      const arrow = { from: row.id, to: newOwner, tone: 'changed', text } as const
      // The predecessor gets no arrow to its old target, because its old and new arrows are short and would overlap.
      const showsOld = changedRows.length <= MAX_TABLES_WITH_OLD_ARROWS && row.id !== predecessor
      return showsOld ? [arrow, { from: row.id, to: oldOwner, tone: 'muted', text: `old ${text}` }] : [arrow]
    })
    .filter(({ from, to }) => from !== to)
}
