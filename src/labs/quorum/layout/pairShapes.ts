import { range } from 'd3-array'
import type { Size } from '../../../scene/graphics/figureSpace.ts'
import { travelPathToSvg } from '../../../scene/graphics/travelPath.ts'
import {
  getIntactReplicasInOverlap,
  replicaIndexToName,
  replicasInBothQuorums,
  type WriteAndReadQuorumPair,
} from '../pages/explore/quorumPair.ts'
import { SLIDER_DEMO_NAMES } from '../sliders/worstCase.ts'
import { fitClientCard } from './clientShapes.ts'
import { routeBetweenCardAndReplica } from './messagePath.ts'
import type { PastMessageArrowShape } from './pastMessages.ts'
import { layOutQuorumOverlaps, layOutQuorumRegion } from './quorumRegions.ts'
import { fitReplica, SHARED_REPLICA_STATUSES } from './replicaShapes.ts'
import { type ClientCardBounds, layOutQuorumStage } from './stageLayout.ts'

/** Returns the shapes of a completed write and a later read with the given quorums. No run is needed. */
export function layOutQuorumPair(
  n: number,
  pair: WriteAndReadQuorumPair,
  readTitle: string,
  size: Size,
  { key, oldValue, newValue, ...names } = SLIDER_DEMO_NAMES,
) {
  const order = range(n).map(replicaIndexToName)
  const clients = { writers: [names.writer], readers: [names.reader], asked: pair.read.map(replicaIndexToName) }
  const layout = layOutQuorumStage(
    { ...clients, replicas: order, order, hasNotes: false, sides: [], isPartitioned: false },
    size,
  )
  const [writer, reader] = layout.cards as [ClientCardBounds, ClientCardBounds]
  const membersOf = ({ kind }: ClientCardBounds) => pair[kind].map(replicaIndexToName)
  const intact = getIntactReplicasInOverlap(pair)
  const hasOnlyLostReplicas = pair.read.every((i) => pair.lost.includes(i))
  const result = intact.length > 0 ? `${newValue} (fresh)` : `${hasOnlyLostReplicas ? 'NIL' : oldValue} (stale)`

  function describeReplica(i: number): Parameters<typeof fitReplica>[1] {
    if (pair.lost.includes(i))
      return { look: 'nil', values: [], statuses: ['lost its disk', 'lost'], statusTone: 'failed' }
    const newest = { look: 'value', values: [newValue], isNewest: true } as const
    if (intact.includes(i)) return { ...newest, statuses: SHARED_REPLICA_STATUSES, statusTone: 'shared' }
    if (pair.write.includes(i)) return { ...newest, statuses: ['new value', 'new'] }
    return { look: 'value', values: [oldValue], statuses: ['old value', 'old'], isOutdated: true }
  }

  const layOutReadRegion = (title: string) =>
    layOutQuorumRegion(reader, { members: membersOf(reader), title, size: `R = ${pair.read.length}` }, layout)
  const readRegion = layOutReadRegion(readTitle)

  return {
    layout,
    regions: [
      layOutQuorumRegion(
        writer,
        { members: membersOf(writer), title: 'Write quorum', size: `W = ${pair.write.length}` },
        layout,
      ),
      readRegion.title ? readRegion : layOutReadRegion('Read quorum'),
    ],
    overlaps: layOutQuorumOverlaps(replicasInBothQuorums(pair).map(replicaIndexToName), layout),
    replicas: order.map((name, i) => fitReplica(name, describeReplica(i), layout)),
    cards: [
      fitClientCard(writer, { calls: [`put(${key}, ${newValue})`], statuses: ['→ ok'], tone: 'plain' }),
      fitClientCard(reader, {
        calls: [`get(${key})`],
        statuses: [`→ ${result}`],
        tone: intact.length > 0 ? 'plain' : 'failed',
        active: true,
      }),
    ],
    pastMessages: (layout.dense ? [] : layout.cards).flatMap((card) =>
      membersOf(card).map((name): PastMessageArrowShape => {
        const { curve } = routeBetweenCardAndReplica(card, name, card === writer ? 'replica' : 'card', layout)
        return {
          name: `${card.kind} ${name}`,
          path: travelPathToSvg(curve),
          tone: card === writer ? 'plain' : 'response',
        }
      }),
    ),
  }
}
