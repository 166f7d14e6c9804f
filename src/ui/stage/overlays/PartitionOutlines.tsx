import { greatest } from 'd3-array'
import { use, useCallback } from 'react'
import type { Address } from '../../../engine/kernel/role.ts'
import type { NetworkPartition } from '../../../engine/network/partition.ts'
import { areSeparatedByPartition, groupMembershipsOfNodes } from '../../../engine/network/partition.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { clamp, type PixelRect, padRect } from '../../../scene/graphics/geometry.ts'
import { getCssZoom, getElementRectInViewport } from '../../dom/cssZoom.ts'
import { FigureSpaceContext } from '../../marks/FigureHtmlBox.tsx'
import styles from '../StageFigure.module.css'
import type { StageState } from '../useStage.ts'
import { createTextAvoider, findNodeShape, useFigureMeasurement } from './measureFigure.ts'

/** In pixels before zoom. */
const OUTLINE_GAP = { circle: 8, card: 4 } as const
const LABEL_SIZE = { width: 80, height: 16 } as const
const MAX_LABELS = 12

interface PartitionOutlinesProps {
  stage: Pick<StageState, 'box'>
  frame: Frame
}

/** Outlines the nodes outside the largest side of a network partition. It measures them, so it suits every lab. */
export function PartitionOutlines({ stage, frame }: PartitionOutlinesProps) {
  return frame.networkPartition && <Outlines stage={stage} frame={frame} partition={frame.networkPartition} />
}

function Outlines({
  stage,
  frame: { addresses: ids },
  partition,
}: PartitionOutlinesProps & { partition: NetworkPartition }) {
  const zoom = Math.max(1, use(FigureSpaceContext).zoom)
  const measure = useCallback((drawn: Element) => layOutOutlines(drawn, partition, ids, zoom), [partition, ids, zoom])
  const { outlines = [], labels = [] } = useFigureMeasurement(stage.box, measure) ?? {}
  return (
    <svg className={styles.partition} width="100%" height="100%" aria-hidden="true">
      {outlines.map(({ id, ...rect }) => (
        <rect key={id} {...rect} data-partitioned={id} />
      ))}
      {labels.map(({ id, text, ...label }) => (
        <g key={id}>
          <rect {...label} rx={4} />
          <text x={label.x + label.width / 2} y={label.y + label.height / 2} dy="0.34em" fontSize={13 * zoom}>
            {text}
          </text>
        </g>
      ))}
    </svg>
  )
}

function layOutOutlines(figure: Element, partition: NetworkPartition, ids: readonly Address[], zoom: number) {
  const [origin, cssZoom] = [getElementRectInViewport(figure), getCssZoom(figure)]
  const scale = zoom * cssZoom
  const toFigure = ({ x, y, width, height }: PixelRect): PixelRect => ({
    x: (x - origin.x) / cssZoom,
    y: (y - origin.y) / cssZoom,
    width: width / cssZoom,
    height: height / cssZoom,
  })
  const largestSide = new Set(greatest(partition, (group) => group.length))
  const drawn = new Set(Array.from(figure.querySelectorAll('[data-node]'), (node) => node.getAttribute('data-node')))
  const nodes = ids.flatMap((id) => {
    if (largestSide.has(id) || !drawn.has(String(id))) return []
    const shape = figure.querySelector(`[data-card-of="${CSS.escape(String(id))}"]`) ?? findNodeShape(figure, id)
    if (shape === undefined) return []
    const isCircle = shape.tagName === 'circle'
    const box = padRect(getElementRectInViewport(shape), OUTLINE_GAP[isCircle ? 'circle' : 'card'] * scale)
    return { id, box, rx: isCircle ? box.width : 12 * zoom }
  })
  const [width, height] = [LABEL_SIZE.width * scale, LABEL_SIZE.height * scale]
  const listPlaces = (box: PixelRect) =>
    [0.5, 1, 0].flatMap((share) =>
      [box.y - 0.75 * height, box.y + box.height - 0.25 * height].map((y) => ({
        x: clamp(box.x + share * (box.width - width), origin.left, origin.right - width),
        y: clamp(y, origin.top, origin.bottom - height),
        width,
        height,
      })),
    )
  const groupsOf = (id: Address) =>
    groupMembershipsOfNodes(partition)
      .get(id)
      ?.map((group) => group + 1)
      .join(', ')
  // If the outlined nodes cannot all reach each other, each one names its group.
  const isOneSide = nodes.every(({ id }) => !areSeparatedByPartition(partition, id, nodes[0]?.id ?? id))
  const avoidText = createTextAvoider(figure)
  const labels = nodes.slice(0, isOneSide ? 1 : MAX_LABELS).flatMap(({ id, box }) => {
    const place = avoidText(listPlaces(box))
    const text = isOneSide ? 'partitioned' : groupsOf(id) ? `group ${groupsOf(id)}` : 'isolated'
    return place ? { id, text, ...toFigure(place) } : []
  })
  return { outlines: nodes.map(({ id, box, rx }) => ({ id, rx, ...toFigure(box) })), labels }
}
