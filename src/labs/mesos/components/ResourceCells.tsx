import type { SVGProps } from 'react'
import { type Resources, resourceAmount } from '../../../protocols/mesos/resources.ts'
import { clamp, type Point, roundToTenth } from '../../../scene/graphics/geometry.ts'
import { type ResourceCellGroup, type ResourceCellScale, splitIntoResourceCells } from '../layout/resourceCells.ts'
import { getFrameworkColors, getFrameworkFill } from '../model/frameworkStyle.ts'
import styles from './MesosFigure.module.css'

interface ResourceCellsProps extends Point {
  groups: readonly ResourceCellGroup[]
  scale: ResourceCellScale
  /** The rows end at these amounts, even if the groups are longer. */
  capacity?: Resources
}

/** Draws resources as rows of cells, in which the groups follow each other from the left. */
export function ResourceCells({ x, y, groups, scale: { rows, pitch }, capacity }: ResourceCellsProps) {
  const gap = pitch > 18 ? 4 : pitch > 10 ? 3 : 2
  return rows.map(({ kind, unit }, row) => {
    const limit = capacity ? resourceAmount(capacity, kind) : Infinity
    let end = 0
    return (
      <g key={kind} data-bar={kind} transform={`translate(${x} ${y + row * pitch + gap / 2})`}>
        {groups.map((group) => {
          const start = end
          end = clamp(start + resourceAmount(group.amount, kind), start, limit)
          return (
            <g key={group.id} data-segment={group.id} data-use={group.use} {...paintOf(group, pitch)}>
              {splitIntoResourceCells(start, end, unit).map(([from, to]) => (
                <rect
                  key={from}
                  x={roundToTenth(from * unit)}
                  width={roundToTenth(Math.max(1, (to - from) * unit - gap))}
                  height={roundToTenth(pitch - gap)}
                  rx={pitch > 18 ? 4 : 2}
                />
              ))}
            </g>
          )
        })}
      </g>
    )
  })
}

function paintOf({ use, identity, isHighlighted }: ResourceCellGroup, pitch: number): SVGProps<SVGGElement> {
  if (use === 'free' || use === 'offered')
    return { className: styles[isHighlighted && use === 'offered' ? 'highlighted' : use] }
  const { base, ink } = getFrameworkColors(identity)
  if (use === 'planned')
    return { fill: base, fillOpacity: 0.32, stroke: ink, strokeWidth: 1.25, strokeDasharray: '3 2' }
  // A pattern cannot be recognized in a small cell.
  return { fill: pitch < 18 ? base : getFrameworkFill(identity), stroke: base, strokeWidth: 1.25 }
}
