import { RandomStream } from '../../engine/kernel/random.ts'
import { withoutItem } from '../../engine/text/collections.ts'
import { createChordRouter } from '../../protocols/chord/checks/lookupStatistics.ts'
import { createInitialChordNodes } from '../../protocols/chord/initialNodes.ts'
import { keysMovedByConsistentHashing } from '../../protocols/chord/keyAssignment.ts'
import type { ChordState } from '../../protocols/chord/messages.ts'
import { fingerStart } from '../../protocols/chord/node/fixFingers.ts'
import { type DhtId, findKeyOwner, sortIdsAscending } from '../../protocols/dht/identifiers.ts'
import {
  type ChordExercise,
  type ChordJoinOrFailureQuestion,
  type ChordLookupQuestion,
  chordConfigOfExercise,
} from './chordExercise.ts'

interface ExerciseFingerTableEntry {
  readonly start: DhtId
  readonly node: DhtId
  /** The finger's node before the join or failure. Present only if the finger changes. */
  readonly old?: DhtId
}

/** One node's row in the answer. It describes the stable ring after the join or failure, if the question has one. */
export interface ChordSolutionNodeRow {
  readonly id: DhtId
  readonly fingers: readonly ExerciseFingerTableEntry[]
  /** The keys that the node owns. */
  readonly keys: readonly DhtId[]
}

interface ExerciseHop {
  readonly from: DhtId
  readonly to: DhtId
  /** The index in `fingers` of the finger that the hop follows. The successor is the finger with index 0. */
  readonly fingerIndex: number
  /** Whether the key lies between `from` and its successor, so that no finger is searched. */
  readonly isSuccessorOwner: boolean
}

export interface ChordLookupAnswer extends ChordLookupQuestion {
  readonly owner: DhtId
  readonly hops: readonly ExerciseHop[]
}

/** The effect of a join or failure. The identifiers in (predecessor, node] change their owner. */
export interface ChordJoinOrFailureAnswer extends ChordJoinOrFailureQuestion {
  readonly predecessor: DhtId
  readonly successor: DhtId
  /** The owners of the range (predecessor, node] before and after the join or failure. */
  readonly oldOwner: DhtId
  readonly newOwner: DhtId
  readonly movedKeys: readonly DhtId[]
  /** The nodes in whose finger table an entry changes. The new table of a joining node does not count. */
  readonly changedRows: readonly ChordSolutionNodeRow[]
}

export interface ChordExerciseSolution {
  readonly exercise: ChordExercise
  readonly rows: readonly ChordSolutionNodeRow[]
  readonly answer: ChordLookupAnswer | ChordJoinOrFailureAnswer
}

type Ring = ReadonlyMap<DhtId, ChordState>

/**
 * Solves an exercise with the protocol's own functions. For a join or failure, it compares the stable rings before and
 * after the change.
 */
export function solveChordExercise(exercise: ChordExercise): ChordExerciseSolution {
  const { bits, nodes, keys, question } = exercise
  const nodesAfter = listNodesAfterEvent(exercise)
  const [before, after] = [buildStableRing(exercise), buildStableRing({ ...exercise, nodes: nodesAfter })]
  const rows = [...after].map(
    ([id, { fingers }]): ChordSolutionNodeRow => ({
      id,
      fingers: fingers.map((node, i) => {
        const old = before.get(id)?.fingers[i] ?? node
        return { start: fingerStart(id, i, 2 ** bits), node, ...(old !== node && { old }) }
      }),
      keys: keys.filter((key) => findKeyOwner(key, nodesAfter) === id),
    }),
  )
  if (question.kind === 'lookup') return { exercise, rows, answer: followLookup(before, bits, question) }
  const { kind, node } = question
  const { predecessor, successor } = (kind === 'join' ? after : before).get(node) as Record<
    'predecessor' | 'successor',
    DhtId
  >
  const answer = {
    ...question,
    predecessor,
    successor,
    oldOwner: kind === 'join' ? successor : node,
    newOwner: kind === 'join' ? node : successor,
    movedKeys: keysMovedByConsistentHashing(keys, nodes, nodesAfter),
    changedRows: rows.filter((row) => listChangedFingerIndexes(row).length > 0),
  }
  return { exercise, rows, answer }
}

export function listChangedFingerIndexes({ fingers }: ChordSolutionNodeRow): number[] {
  return fingers.flatMap(({ old }, i) => (old === undefined ? [] : [i]))
}

function listNodesAfterEvent({ nodes, question }: ChordExercise): readonly DhtId[] {
  if (question.kind === 'lookup') return nodes
  return question.kind === 'join' ? sortIdsAscending([...nodes, question.node]) : withoutItem(nodes, question.node)
}

export function buildStableRing(exercise: ChordExercise): Ring {
  return new Map(createInitialChordNodes(chordConfigOfExercise(exercise), new RandomStream(1, 'workload')))
}

export function followLookup(ring: Ring, bits: number, question: ChordLookupQuestion): ChordLookupAnswer {
  const { key, fingerRule } = question
  const router = createChordRouter({
    bits,
    size: 2 ** bits,
    routing: fingerRule === 'successor' ? fingerRule : 'finger',
    fingerRule: fingerRule === 'successor' ? 'beforeKey' : fingerRule,
    looksAtItself: true,
    waits: false,
    mode: 'recursive',
  })
  const hops: ExerciseHop[] = []
  for (let from = question.from; ;) {
    const state = ring.get(from) as ChordState
    const hop = router.nextHop(state, from, key, [], [])
    if (hop === null || hop.next === from) return { ...question, owner: from, hops }
    const fingerIndex = hop.owner || fingerRule === 'successor' ? 0 : state.fingers.lastIndexOf(hop.next)
    hops.push({ from, to: hop.next, fingerIndex, isSuccessorOwner: hop.owner })
    from = hop.next
  }
}
