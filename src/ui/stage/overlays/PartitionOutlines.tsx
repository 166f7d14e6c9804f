import { greatest } from 'd3-array'
import { useCallback } from 'react'
import type { Address } from '../../../engine/kernel/role.ts'
import type { NetworkPartition } from '../../../engine/network/partition.ts'
import { clamp, type PixelRect, padRect } from '../../../scene/graphics/geometry.ts'
import { getCssZoom, getElementRectInViewport } from '../../dom/cssZoom.ts'
import styles from '../StageFigure.module.css'
import { chooseRectOffText, findNodeShape, useFigureMeasurement } from './measureFigure.ts'

/** In pixels before zoom. */
const OUTLINE_GAP = { circle: 8, card: 4 } as const
const LABEL_SIZE = { width: 80, height: 16 } as const

interface PartitionOutlinesProps {
  figure: Element | null
  partition: NetworkPartition
  ids: readonly Address[]
  zoom: number
}

/** Outlines the nodes outside the largest side of a network partition. It measures them, so it suits every lab. */
export function PartitionOutlines({ figure, partition, ids, zoom }: PartitionOutlinesProps) {
  const measure = useCallback(
    (drawn: Element) => {
      const largestSide = new Set(greatest(partition, (group) => group.length))
      return layOutOutlines(
        drawn,
        ids.filter((id) => !largestSide.has(id)),
        zoom,
      )
    },
    [partition, ids, zoom],
  )
  const { outlines = [], label } = useFigureMeasurement(figure, measure) ?? {}
  return (
    <svg className={styles.partition} width="100%" height="100%" aria-hidden="true">
      {outlines.map(({ id, ...rect }) => (
        <rect key={id} {...rect} data-partitioned={id} />
      ))}
      {label && (
        <>
          <rect {...label} rx={4} />
          <text x={label.x + label.width / 2} y={label.y + label.height / 2} dy="0.34em" fontSize={13 * zoom}>
            partitioned
          </text>
        </>
      )}
    </svg>
  )
}

function layOutOutlines(figure: Element, ids: readonly Address[], zoom: number) {
  const [origin, cssZoom] = [getElementRectInViewport(figure), getCssZoom(figure)]
  const scale = zoom * cssZoom
  const toFigure = ({ x, y, width, height }: PixelRect): PixelRect => ({
    x: (x - origin.x) / cssZoom,
    y: (y - origin.y) / cssZoom,
    width: width / cssZoom,
    height: height / cssZoom,
  })
  const nodes = ids.flatMap((id) => {
    const shape = figure.querySelector(`[data-card-of="${CSS.escape(String(id))}"]`) ?? findNodeShape(figure, id)
    if (shape === undefined) return []
    const isCircle = shape.tagName === 'circle'
    const box = padRect(getElementRectInViewport(shape), OUTLINE_GAP[isCircle ? 'circle' : 'card'] * scale)
    return { id, box, rx: isCircle ? box.width : 12 * zoom }
  })
  const [width, height] = [LABEL_SIZE.width * scale, LABEL_SIZE.height * scale]
  const places = nodes.flatMap(({ box }) =>
    [0.5, 1, 0].flatMap((share) =>
      [box.y - 0.75 * height, box.y + box.height - 0.25 * height].map((y) => ({
        x: clamp(box.x + share * (box.width - width), origin.left, origin.right - width),
        y: clamp(y, origin.top, origin.bottom - height),
        width,
        height,
      })),
    ),
  )
  const label = chooseRectOffText(figure, places)
  return { outlines: nodes.map(({ id, box, rx }) => ({ id, rx, ...toFigure(box) })), label: label && toFigure(label) }
}
