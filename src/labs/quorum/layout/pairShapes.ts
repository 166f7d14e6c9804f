import { range } from 'd3-array'
import {
  getIntactReplicasInOverlap,
  replicaIndexToName,
  replicasInBothQuorums,
  type WriteAndReadQuorumPair,
} from '../../../experiments/quorum/quorumPair.ts'
import { SLIDER_DEMO_NAMES } from '../../../experiments/quorum/sliders/worstCase.ts'
import type { Size } from '../../../scene/graphics/figureSpace.ts'
import type { PixelRect, Point } from '../../../scene/graphics/geometry.ts'
import { travelPathToSvg } from '../../../scene/graphics/travelPath.ts'
import { fitClientCard } from './clientShapes.ts'
import { routeBetweenCardAndReplica } from './messagePath.ts'
import type { PastMessageArrowShape } from './pastMessages.ts'
import { layOutQuorumOverlaps, layOutQuorumRegion, quorumRegionPath, roundedRectPath } from './quorumRegions.ts'
import { fitReplica, SHARED_REPLICA_STATUSES } from './replicaShapes.ts'
import { type ClientCardBounds, layOutQuorumStage, type QuorumKind, replicaCellOf } from './stageLayout.ts'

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

type QuorumPairShapes = ReturnType<typeof layOutQuorumPair>

/**
 * Returns the shapes of the least overlapping quorums while their outlines slide to new sizes. `sizes` are then
 * fractions. Replicas in several rows keep their final outlines.
 */
export function withSlidingOutlines(shapes: QuorumPairShapes, sizes: Record<QuorumKind, number>): QuorumPairShapes {
  const { layout } = shapes
  const { row, spacing, positions } = layout
  if (layout.dense || shapes.regions.every(({ kind, members }) => members.length === sizes[kind])) return shapes

  // The write quorum grows from the left end of the row, and the read quorum from the right end.
  const [write, read] = layout.cards.map((card) => {
    const size = Math.min(sizes[card.kind], row.length)
    const count = Math.ceil(size)
    const members = card.kind === 'write' ? row.slice(0, count) : row.slice(-count)
    const innermost = members.at(card.kind === 'write' ? -1 : 0) as string
    const { x, y } = positions.get(innermost) as Point
    const shift = (count - size) * spacing * (card.kind === 'write' ? -1 : 1)
    const shifted = { ...layout, positions: new Map(positions).set(innermost, { x: x + shift, y }) }
    return { path: quorumRegionPath(card, members, shifted), cell: replicaCellOf(innermost, shifted) }
  }) as [SlidingOutline, SlidingOutline]
  const overlap = { ...read.cell, width: write.cell.x + write.cell.width - read.cell.x }
  return {
    ...shapes,
    regions: shapes.regions.map((region) => ({ ...region, earlierPath: { write, read }[region.kind].path })),
    overlaps:
      overlap.width > 0 ? [{ ...overlap, names: [], isNew: false, path: roundedRectPath(overlap, layout) }] : [],
  }
}

interface SlidingOutline {
  readonly path: string
  /** The area of the member at the moving edge. */
  readonly cell: PixelRect
}
