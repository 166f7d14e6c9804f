import { haveSameItemsInOrder, withoutItem } from '../../../engine/text/collections.ts'
import type { ChordActionInput } from '../../../protocols/chord/config.ts'
import { successorListOf } from '../../../protocols/chord/state.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { formatNodeId } from '../../../protocols/dht/notation.ts'
import type { SystemLesson } from '../../system.ts'
import type { ChordRecording, NumberedKeyStep } from '../exerciseKeySteps.ts'
import type { PracticeRing } from '../ring.ts'
import { listNodesAfter } from '../ringPositions.ts'
import { formatIdsWithNoun } from '../ringText.ts'
import { readNodesOnRing } from '../typedIds.ts'
import { DEFAULT_ROUTING_RULE, requireNodes } from './lessonFields.ts'
import { createLessonScenario, findStepWhere } from './lessonScenario.ts'

const LIST_LENGTH = { min: 2, max: 4 }
const DEFAULT_LIST_LENGTH = 3

export const successorListLesson: SystemLesson<PracticeRing> = {
  fields: {
    fails: { label: 'Node that crashes', width: 124 },
    k: { label: 'Successors per node (k)', range: LIST_LENGTH },
  },
  example: DEFAULT_ROUTING_RULE,
  propose({ nodes, notation }) {
    const length = Math.max(LIST_LENGTH.min, Math.min(DEFAULT_LIST_LENGTH, nodes.length - 2))
    // The lists that hold this node do not wrap around past identifier 0, so they are easy to read.
    return { fails: formatNodeId(nodes[length] ?? (nodes[0] as DhtId), notation), k: String(length) }
  },
  createScenario(ring, fields) {
    const length = fields.integer('k', LIST_LENGTH.min, LIST_LENGTH.max)
    requireNodes(ring, fields, length + 2, `so that each node still has ${length} successors after a crash`)
    const crashed = readNodesOnRing(fields, 'fails', ring, 1)[0] as DhtId
    const others = listNodesAfter(ring, crashed, ring.nodes.length - 1)
    const listHolders = others.slice(-length).toReversed()
    return createLessonScenario(
      // Without replicas, the crash would lose keys, which is the subject of the next lesson.
      { ...ring, keys: [] },
      {
        title: `Successor lists repair the ring after node ${crashed} crashes`,
        summary:
          'A node builds its successor list from its successor’s list. Stabilization therefore removes a crashed node from every list.',
        config: { successors: length },
        actions: [
          { do: 'crash', node: crashed },
          { do: 'checkPredecessor', node: others[0] as DhtId },
          ...listHolders.map((node): ChordActionInput => ({ do: 'stabilize', node })),
        ],
        narrate: (recording) =>
          narrate(ring, crashed, listHolders, recording).map((keyStep) => ({
            ...keyStep,
            show: { lists: true, ...keyStep.show },
          })),
      },
    )
  },
}

/** @param listHolders the nodes whose lists hold the crashed node, starting with its predecessor. */
function narrate(
  ring: PracticeRing,
  crashed: DhtId,
  listHolders: readonly DhtId[],
  recording: ChordRecording,
): NumberedKeyStep[] {
  const { length } = listHolders
  const predecessor = listHolders[0] as DhtId
  const oldList = listNodesAfter(ring, predecessor, length)
  const oldListCheck = { path: `nodes.${predecessor}.successors`, equals: oldList }
  const repaired = { ...ring, nodes: withoutItem(ring.nodes, crashed) }
  return [
    {
      step: 0,
      label: 'Start',
      claim: `Each node keeps a *successor list*: the next k = ${length} nodes on the ring.`,
      check: [oldListCheck],
      question: 'Why is one successor not enough?',
    },
    {
      step: 1,
      label: `Node ${crashed} crashes`,
      claim: `Node [${crashed}] crashes. The ring stays connected, because the *successor list* of node [${predecessor}] also holds ${formatIdsWithNoun('node', oldList.slice(1))}.`,
      check: [{ path: `nodes.${crashed}.alive`, equals: false }, oldListCheck],
      show: { beliefs: true },
    },
    {
      step: recording.messages.find(({ from, to }) => from === predecessor && to === crashed)?.endStep as number,
      label: `Node ${predecessor} waits`,
      claim: `Node [${predecessor}] *still believes* that node [${crashed}] is its successor. It can notice the crash only when its request times out.`,
      check: [oldListCheck],
      show: { beliefs: true },
    },
    ...listHolders.map((node, i): NumberedKeyStep => {
      const list = listNodesAfter(repaired, node, length)
      const check = [{ path: `nodes.${node}.successors`, equals: list }]
      if (i === length - 1)
        return {
          step: recording.length,
          label: 'All lists repaired',
          claim: `Node [${node}] has stabilized too, so *every list holds ${length} live nodes* again.`,
          check: [...check, { path: 'properties.Ideal', equals: 'holds' }],
          question: 'How many neighboring nodes must crash at once to break this ring?',
        }
      return {
        step: findStepWhere(recording, node, (state) => haveSameItemsInOrder(successorListOf(state), list)),
        label: `List of node ${node}`,
        claim:
          i === 0
            ? `Node [${node}] gets no reply from node ${crashed}, so it asks node [${list[0]}]. Its new list is *that node, followed by that node’s own successors*.`
            : `Node [${node}] *concatenates* its successor, node [${list[0]}], with that node’s list. Node ${crashed} therefore drops out of the list.`,
        check,
      }
    }),
  ]
}
