import { sort } from 'd3-array'
import type { ChordActionInput } from '../../../protocols/chord/config.ts'
import { sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import type { SystemLesson } from '../../system.ts'
import { createChordExercise } from '../chordExercise.ts'
import { clockwiseIdDistance, type PracticeRing } from '../ring.ts'
import { type ChordJoinOrFailureAnswer, solveChordExercise } from '../solveExercise.ts'
import { narrateFingerRepair } from './fingerRepairKeySteps.ts'
import { joinLesson, readLessonJoin } from './joinLesson.ts'
import { createLessonScenario } from './lessonScenario.ts'
import { chooseShortenedLookup } from './shortenedLookup.ts'

/** Starts where `joinLesson` ends, and so has the same fields. */
export const joinFingersLesson: SystemLesson<PracticeRing> = {
  ...joinLesson,
  createScenario(system, fields) {
    if (system.rule === 'successor')
      fields.refuse('rule', 'This lesson shows how a join changes the fingers. Let lookups follow a finger.')
    const { joining: node, ...oldRing } = readLessonJoin(system, fields)
    const join = solveChordExercise(createChordExercise(oldRing, { kind: 'join', node }))
      .answer as ChordJoinOrFailureAnswer
    const ring = { ...oldRing, nodes: sortIdsAscending([...oldRing.nodes, node]) }
    const lookup = chooseShortenedLookup(ring, node)
    // The predecessor comes last, because it has the most stale fingers.
    const staleRows = sort(join.changedRows, ({ id }) => clockwiseIdDistance(node, id, 2 ** ring.bits))
    const lookUp: ChordActionInput = { do: 'lookup', from: lookup.from, key: lookup.key }
    return createLessonScenario(ring, {
      title: `Node ${node} joins: the fingers`,
      summary:
        'A join changes only the fingers that start in the new node’s range. Until fix_fingers() repairs them, lookups can take more hops, but correct successors still lead to the owner.',
      config: { joinedNode: node },
      actions: [
        // Two key steps describe the initial state, and each needs a step of its own.
        { do: 'advance', seconds: 1 },
        lookUp,
        { do: 'fixFingers', node },
        ...staleRows.map(({ id }): ChordActionInput => ({ do: 'fixFingers', node: id })),
        lookUp,
      ],
      narrate: (recording) => narrateFingerRepair({ ring, join, staleRows, lookup }, recording),
    })
  },
}
