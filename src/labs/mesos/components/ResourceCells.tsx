import type { SVGProps } from 'react'
import { type Resources, resourceAmount } from '../../../protocols/mesos/resources.ts'
import { type Point, roundToTenth } from '../../../scene/graphics/geometry.ts'
import { paintShape } from '../../../scene/graphics/tones.ts'
import { type ResourceCellGroup, type ResourceCellScale, splitIntoResourceCells } from '../layout/resourceCells.ts'
import { stackItems } from '../layout/stack.ts'
import { getFrameworkColors, getFrameworkFill } from '../model/frameworkStyle.ts'
import { FREE_RESOURCE_FILL, OFFER_PAINT } from './figureParts.tsx'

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
    return (
      <g key={kind} data-bar={kind} transform={`translate(${x} ${y + row * pitch + gap / 2})`}>
        {stackItems(groups, ({ amount }) => Math.max(0, resourceAmount(amount, kind))).map(
          ({ item: group, start, size }) => (
            <g key={group.id} data-segment={group.id} data-use={group.use} {...paintOf(group, pitch)}>
              {splitIntoResourceCells(start, Math.min(start + size, limit), unit).map(([from, to]) => (
                <rect
                  key={from}
                  x={roundToTenth(from * unit)}
                  width={roundToTenth(Math.max(1, (to - from) * unit - gap))}
                  height={roundToTenth(pitch - gap)}
                  rx={pitch > 18 ? 4 : 2}
                />
              ))}
            </g>
          ),
        )}
      </g>
    )
  })
}

function paintOf({ use, identity, isHighlighted }: ResourceCellGroup, pitch: number): SVGProps<SVGGElement> {
  if (use === 'free') return { fill: FREE_RESOURCE_FILL }
  if (use === 'offered') return isHighlighted ? paintShape('message', 1.75) : OFFER_PAINT
  const { line, ink } = getFrameworkColors(identity)
  if (use === 'planned')
    return { fill: line, fillOpacity: 0.32, stroke: ink, strokeWidth: 1.25, strokeDasharray: '3 2' }
  // A pattern cannot be recognized in a small cell.
  return { fill: pitch < 18 ? line : getFrameworkFill(identity), stroke: line, strokeWidth: 1.25 }
}
