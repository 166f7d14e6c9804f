import { type PointerEvent, use, useState } from 'react'
import type { Frame } from '../../../engine/record/frame.ts'
import { toFigurePoint, toSvgTransform } from '../../../scene/graphics/figureSpace.ts'
import { formatSvgPoint, type Point } from '../../../scene/graphics/geometry.ts'
import { paintLine } from '../../../scene/graphics/tones.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { getPointerPosition } from '../../../ui/dom/pointerPosition.ts'
import { ClockHold } from '../../../ui/hooks/ClockHold.tsx'
import { FigureSpaceContext } from '../../../ui/marks/FigureHtmlBox.tsx'
import { useIsDrawingPartition } from '../actions/useIsDrawingPartition.ts'
import { splitNodesByLine } from '../layout/splitByLine.ts'
import type { QuorumStageLayout } from '../layout/stageLayout.ts'
import styles from './QuorumFigure.module.css'

/**
 * An overlay on which the user draws a line to partition the network. It is active while the partition form is open.
 */
export function PartitionDrawingOverlay({ layout, frame }: { layout: QuorumStageLayout; frame: Frame }) {
  const space = use(FigureSpaceContext)
  const armed = useIsDrawingPartition()
  const [line, setLine] = useState<{ from: Point; to: Point }>()
  if (!armed && line === undefined) return null
  const pointOf = (event: PointerEvent<HTMLElement>) => toFigurePoint(space, getPointerPosition(event))
  const finish = (to: Point) => {
    setLine(undefined)
    if (line === undefined) return
    const groups = splitNodesByLine(line.from, to, layout, frame.addresses.map(String))
    if (groups !== undefined) performAction({ do: 'partition', groups })
    useIsDrawingPartition.setState(false)
  }
  return (
    <div
      className={styles.partitionPad}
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
      <ClockHold />
      {line && (
        <svg aria-hidden="true">
          <path
            {...paintLine('failed', 2.5)}
            strokeDasharray="8 5"
            transform={toSvgTransform(space)}
            d={`M${formatSvgPoint(line.from)}L${formatSvgPoint(line.to)}`}
          />
        </svg>
      )}
    </div>
  )
}
