import { kindOfHandlerInput } from '../../../engine/run/stableNamesOfSteps.ts'
import { distinctItems, withoutItem } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { formatKeyId } from '../../../protocols/dht/notation.ts'
import type { SystemLesson } from '../../system.ts'
import type { ChordRecording, NumberedKeyStep } from '../exerciseKeySteps.ts'
import { firstNodeAtOrAfter, isPredecessorCloserThanOwner, lastNodeBefore, type PracticeRing } from '../ring.ts'
import { chooseBest, listMiddlesOfRanges, sizeOfRangeAround } from '../ringPositions.ts'
import { DEFAULT_ROUTING_RULE, readLessonKey, requireNodes } from './lessonFields.ts'
import { checkKeyIsStored, createLessonScenario, findStepWhere } from './lessonScenario.ts'

const highestNode = ({ nodes }: PracticeRing): DhtId => nodes.at(-1) as DhtId

export const keyMappingLesson: SystemLesson<PracticeRing> = {
  fields: { key: { label: 'Read key', width: 100 } },
  example: DEFAULT_ROUTING_RULE,
  propose(ring) {
    const { keys = [], nodes } = ring
    // A key that is closer to the node before it shows that the owner is not the nearest node.
    const key = chooseBest([...keys, ...listMiddlesOfRanges(ring)], (id) => [
      keys.includes(id),
      id <= highestNode(ring),
      !nodes.includes(id),
      isPredecessorCloserThanOwner(ring, id),
      sizeOfRangeAround(ring, id),
    ])
    return { key: formatKeyId(key, ring.notation) }
  },
  createScenario(system, fields) {
    requireNodes(system, fields, 2, 'because a single node stores every key')
    const { ring, key } = readLessonKey(system, fields)
    const [reader, owner, highest] = [lastNodeBefore(ring, key), firstNodeAtOrAfter(ring, key), highestNode(ring)]
    const wrapped = chooseWrappedKey(ring, key)
    const keys = withoutItem(distinctItems([...(ring.keys ?? []), key]), wrapped)
    const wrap = key > highest ? ' The identifiers wrap around to 0.' : ''
    return createLessonScenario(
      { ...ring, keys },
      {
        title: `Key ${key} is stored on node ${owner}`,
        summary:
          'Each key is stored on the first node at or after the key’s identifier. Every node applies this rule, so Chord needs no central directory.',
        actions: [
          { do: 'get', from: reader, key },
          ...(wrapped === undefined
            ? []
            : ([
                { do: 'put', from: highest, key: wrapped, value: `V${wrapped}` },
                { do: 'get', from: highest, key: wrapped },
              ] as const)),
        ],
        narrate: (recording) => [
          {
            step: 0,
            label: 'Start',
            claim: `*Consistent hashing* stores each key on the first node at or after the key’s identifier, so key ${key} is on node [${owner}].${wrap}`,
            check: [checkKeyIsStored(owner, key)],
            show: { ownership: true },
          },
          {
            step: 1,
            label: `Read key ${key}`,
            claim: `Node [${reader}] reads key ${key}. The key lies in the range of its successor, node [${owner}], so the request needs *one hop*.`,
            check: [
              { path: 'event.node', equals: reader },
              { path: `nodes.${reader}.successor`, equals: owner },
            ],
          },
          ...(wrapped === undefined
            ? [
                {
                  step: recording.length,
                  label: 'Key found',
                  claim: `Node [${reader}] has found key ${key} on node [${owner}] without a directory, because *every node applies the same rule*.`,
                  check: [{ path: 'operations.0.owner', equals: owner }],
                },
              ]
            : narrateWrappedKey(ring, wrapped, recording)),
        ],
      },
    )
  },
}

/** Returns a second key above the highest node, if the ring has such an identifier. The user's keys come first. */
function chooseWrappedKey(ring: PracticeRing, key: DhtId): DhtId | undefined {
  const [highest, lastId] = [highestNode(ring), 2 ** ring.bits - 1]
  return [...(ring.keys ?? []), Math.ceil((highest + lastId) / 2)].find((id) => id > highest && id !== key)
}

function narrateWrappedKey(ring: PracticeRing, key: DhtId, recording: ChordRecording): NumberedKeyStep[] {
  const [writer, owner] = [highestNode(ring), firstNodeAtOrAfter(ring, key)]
  return [
    {
      step: recording.steps.findIndex(({ input }) => kindOfHandlerInput(input) === 'put') + 1,
      label: `Write key ${key}`,
      claim: `Node [${writer}] writes key ${key}. *No node has an identifier of ${key} or higher*.`,
      check: [
        { path: 'event.node', equals: writer },
        { path: `nodes.${writer}.successor`, equals: owner },
      ],
      question: `Which node should store key ${key}?`,
    },
    {
      step: findStepWhere(recording, owner, ({ keys }) => keys[key] !== undefined),
      label: 'Wrap around',
      claim: `The identifier space *wraps around* from ${2 ** ring.bits - 1} to 0, so key ${key} is stored on node [${owner}].`,
      check: [checkKeyIsStored(owner, key)],
      show: { neighbors: false, route: false, messages: false },
    },
    {
      step: recording.length,
      label: `Read key ${key}`,
      claim: `Node [${writer}] reads key ${key} and finds it on node [${owner}], because *reads and writes map a key to the same node*.`,
      check: [
        { path: 'operations.2.owner', equals: owner },
        { path: 'operations.2.value', equals: `V${key}` },
      ],
    },
  ]
}
