import { type PointerEvent, useState } from 'react'
import type { Frame } from '../../../engine/record/frame.ts'
import { formatSvgPoint, type Point } from '../../../scene/graphics/geometry.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { useIsDrawingPartition } from '../actions/useIsDrawingPartition.ts'
import { splitNodesByLine } from '../layout/splitByLine.ts'
import type { QuorumStageLayout } from '../layout/stageLayout.ts'

import styles from './PartitionGesture.module.css'

/**
 * An overlay on which the user draws a line to partition the network. It is active while the partition form is open.
 */
export function PartitionDrawingOverlay({
  layout,
  zoom,
  frame,
}: {
  layout: QuorumStageLayout
  zoom: number
  frame: Frame
}) {
  const armed = useIsDrawingPartition()
  const [line, setLine] = useState<{ from: Point; to: Point }>()
  if (!armed && line === undefined) return null
  const pointOf = ({ currentTarget, clientX, clientY }: PointerEvent): Point => {
    const { left, top } = currentTarget.getBoundingClientRect()
    return { x: (clientX - left) / zoom, y: (clientY - top) / zoom }
  }
  const finish = (to: Point) => {
    setLine(undefined)
    if (line === undefined) return
    const groups = splitNodesByLine(line.from, to, layout, frame.addresses.map(String))
    if (groups !== undefined) performAction({ do: 'partition', groups })
    useIsDrawingPartition.setState(false)
  }
  return (
    <div
      className={styles.pad}
      data-cut-pad="true"
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId)
        const from = pointOf(event)
        setLine({ from, to: from })
      }}
      onPointerMove={(event) => {
        const to = pointOf(event)
        setLine((old) => old && { ...old, to })
      }}
      onPointerUp={(event) => finish(pointOf(event))}
      onPointerCancel={() => setLine(undefined)}
    >
      {line && (
        <svg className={styles.line} aria-hidden="true">
          <path transform={`scale(${zoom})`} d={`M${formatSvgPoint(line.from)}L${formatSvgPoint(line.to)}`} />
        </svg>
      )}
    </div>
  )
}
