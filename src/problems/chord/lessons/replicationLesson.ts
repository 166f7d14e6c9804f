import { formatCount } from '../../../engine/text/plural.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { formatKeyId } from '../../../protocols/dht/notation.ts'
import type { SystemLesson } from '../../system.ts'
import { type ChordRecording, type NumberedKeyStep, whenFieldEquals } from '../exerciseKeySteps.ts'
import { firstNodeAtOrAfter, lastNodeBefore, type PracticeRing } from '../ring.ts'
import { chooseBest, listMiddlesOfRanges, listNodesAfter } from '../ringPositions.ts'
import { formatIdsWithNoun } from '../ringText.ts'
import { DEFAULT_ROUTING_RULE, readLessonKey, requireNodes } from './lessonFields.ts'
import { checkKeyIsStored, createLessonScenario } from './lessonScenario.ts'

const REPLICAS = { min: 2, max: 4 }
const DEFAULT_REPLICAS = 3

interface CrashOfOwner {
  readonly key: DhtId
  readonly owner: DhtId
  readonly predecessor: DhtId
  /** The nodes that store the key after the repair. The first is the new owner, and the last has the new replica. */
  readonly holders: readonly DhtId[]
}

export const replicationLesson: SystemLesson<PracticeRing> = {
  fields: {
    key: { label: 'Key whose owner crashes', width: 168 },
    replicas: { label: 'Replicas per key', range: REPLICAS },
  },
  example: DEFAULT_ROUTING_RULE,
  propose(ring) {
    const { nodes, keys = [] } = ring
    const replicas = Math.max(REPLICAS.min, Math.min(DEFAULT_REPLICAS, nodes.length - 1))
    // Replicas are easier to follow if they do not wrap around past identifier 0.
    const isAwayFromZero = (id: DhtId) => nodes.slice(1, -replicas).includes(firstNodeAtOrAfter(ring, id))
    const key = chooseBest([...keys, ...listMiddlesOfRanges(ring)], (id) => [
      keys.includes(id),
      !nodes.includes(id),
      isAwayFromZero(id),
    ])
    return { key: formatKeyId(key, ring.notation), replicas: String(replicas) }
  },
  createScenario(system, fields) {
    const replicas = fields.integer('replicas', REPLICAS.min, REPLICAS.max)
    requireNodes(system, fields, replicas + 1, `so that ${replicas} nodes can store the key after a crash`)
    const { ring, key } = readLessonKey(system, fields)
    const [owner, predecessor] = [firstNodeAtOrAfter(ring, key), lastNodeBefore(ring, key)]
    const holders = listNodesAfter(ring, owner, replicas)
    return createLessonScenario(
      // The replicas of the other keys would crowd the figure.
      { ...ring, keys: [key] },
      {
        title: `Key ${key} survives the crash of node ${owner}`,
        summary:
          'A key is replicated on its owner’s successors. When the owner crashes, the next node already has the key and creates a new replica.',
        config: { successors: replicas, replicas },
        actions: [
          { do: 'crash', node: owner },
          { do: 'get', from: predecessor, key },
          { do: 'checkPredecessor', node: holders[0] as DhtId },
          { do: 'stabilize', node: predecessor },
        ],
        narrate: (recording) => narrate({ key, owner, predecessor, holders }, recording),
      },
    )
  },
}

const formatNodeChips = (nodes: readonly DhtId[]): string =>
  formatIdsWithNoun(
    'node',
    nodes.map((node) => `[${node}]`),
  )

function narrate({ key, owner, predecessor, holders }: CrashOfOwner, recording: ChordRecording): NumberedKeyStep[] {
  const [newOwner, newHolder, survivors] = [holders[0] as DhtId, holders.at(-1) as DhtId, holders.slice(0, -1)]
  const checkHolders = (nodes: readonly DhtId[]) => nodes.map((node) => checkKeyIsStored(node, key))
  const [read] = recording.operationsAt(recording.length)
  const isSingle = survivors.length === 1
  return [
    {
      step: 0,
      label: `${holders.length} replicas`,
      claim: `*Replication*: key ${key} is stored on its owner, node [${owner}], and on the next ${isSingle ? 'successor' : `${survivors.length} successors`}, ${formatNodeChips(survivors)}.`,
      check: checkHolders([owner, ...survivors]),
      question: `What happens to key ${key} if node ${owner} crashes?`,
    },
    {
      step: 1,
      label: `Node ${owner} crashes`,
      claim: `Node [${owner}] crashes. Key ${key} is not lost, because *${formatCount(survivors.length, 'replica')} ${isSingle ? 'remains' : 'remain'}*, on ${formatNodeChips(survivors)}.`,
      check: [{ path: `nodes.${owner}.alive`, equals: false }, ...checkHolders(survivors)],
      question: `Which node will answer a read of key ${key} now?`,
    },
    {
      step: read ? recording.returnedStep(read.id) : 0,
      label: 'Read succeeds',
      claim: `A read of key ${key} *succeeds before any repair*, because the request goes to node [${newOwner}], which has a replica.`,
      check: [
        { path: 'operations.0.owner', equals: newOwner },
        { path: 'operations.0.value', equals: `V${key}` },
      ],
    },
    {
      ...whenFieldEquals(recording, predecessor, 'successor', newOwner),
      label: 'Crash detected',
      claim: `Node [${predecessor}] gets no reply from node ${owner} and marks it dead. It switches to node [${newOwner}], the next entry in its *successor list*.`,
    },
    {
      ...whenFieldEquals(recording, newOwner, 'predecessor', predecessor),
      label: 'New owner',
      claim: `The predecessor of node [${newOwner}] is now node [${predecessor}]. Node ${newOwner} therefore *owns key ${key}* and replicates the key to its successors.`,
      question: 'Which node will get a new replica?',
      show: { acks: false },
    },
    {
      step: recording.length,
      label: 'Replica restored',
      claim: `Key ${key} has *${holders.length} replicas again*: on ${formatNodeChips(survivors)}, and a new one on node [${newHolder}].`,
      check: checkHolders(holders),
      show: { stores: true, neighbors: false, route: false },
    },
  ]
}
