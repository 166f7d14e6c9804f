import type { ScenarioKeyStep } from '../../../engine/scenario/scenario.ts'
import { distinctItems, withoutItem } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { formatNodeId } from '../../../protocols/dht/notation.ts'
import type { ScenarioDocument, SystemLesson } from '../../system.ts'
import { fingerTableProblem } from '../fingerProblem.ts'
import { fingersOnPracticeRing, type PracticeRing } from '../ring.ts'
import { chooseBest } from '../ringPositions.ts'
import { readNodesOnRing } from '../typedIds.ts'
import { requireNodes } from './lessonFields.ts'
import { writeLessonTexts } from './lessonScenario.ts'

const listOtherFingers = (ring: PracticeRing, node: DhtId): DhtId[] =>
  withoutItem(distinctItems(fingersOnPracticeRing(ring, node)), node)

export const fingerTableLesson: SystemLesson<PracticeRing> = {
  fields: { node: { label: 'Table of node', width: 104 } },
  propose(ring) {
    const wrapsAround = (id: DhtId) => id >= 2 ** (ring.bits - 1)
    const node = chooseBest(ring.nodes, (id) => [
      Math.min(3, listOtherFingers(ring, id).length),
      wrapsAround(id),
      listOtherFingers(ring, id).length,
    ])
    return { node: formatNodeId(node, ring.notation) }
  },
  createScenario(ring, fields) {
    requireNodes(ring, fields, 3, 'so that a finger can reach past the successor')
    const node = readNodesOnRing(fields, 'node', ring, 1)[0] as DhtId
    const [successor, ...farther] = listOtherFingers(ring, node)
    if (farther.length === 0)
      fields.refuse(
        'node',
        `The fingers of node ${node} reach only its successor, node ${successor}, so they are no shortcuts. Choose another node.`,
      )
    const scenario = fingerTableProblem.solve({ ...ring, node }).scenario as ScenarioDocument
    const [start, ...fingerSteps] = scenario.beats as ScenarioKeyStep[]
    return {
      ...scenario,
      ...writeLessonTexts(ring, {
        title: `The finger table of node ${node}`,
        summary:
          'Each finger starts twice as far from its node as the previous finger. A few fingers therefore reach across the whole ring.',
      }),
      beats: [
        {
          ...start,
          claim: `Node [${node}] will join this ring and fill its *finger table* with ${ring.bits} shortcuts. Each finger starts twice as far away as the previous finger.`,
          question: `Which nodes should node ${node} know in order to reach any key quickly?`,
        },
        ...fingerSteps,
      ],
    }
  },
}
