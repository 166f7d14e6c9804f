import type { ReactNode } from 'react'
import { type PixelRect, type Point, padRect } from '../../../scene/graphics/geometry.ts'
import type { ShareBarLayout } from '../layout/shareBar.ts'
import { getFrameworkColors } from '../model/frameworkStyle.ts'
import { FREE_RESOURCE_FILL, MesosMovingShapes } from './figureParts.tsx'

type Slot = ShareBarLayout['slots'][number]

interface ShareBarProps {
  bar: ShareBarLayout
  /** The cells of the free part. They are gray unless they have a fill. */
  freeCells: readonly (PixelRect & { readonly fill?: string | undefined })[]
  isPale?: boolean | undefined
  /** Returns the place that a new task comes from, relative to its slot. */
  offsetOf?: (slot: Slot) => Point
  drawCaption?: (slot: Slot) => ReactNode
  children?: ReactNode
}

export function insetShareBarCell({ x, y, width, height }: PixelRect) {
  const gap = Math.min(4, width / 5)
  return { x: x + gap / 2, y, width: width - gap, height, rx: Math.min(7, width / 4) }
}

/** Draws one resource of the cluster. The task that a framework is about to launch is dashed. */
export function ShareBar({ bar, freeCells, isPale, offsetOf, drawCaption, children }: ShareBarProps) {
  return (
    <g data-bar={bar.kind}>
      {freeCells.map((cell) => (
        <rect key={cell.x} {...insetShareBarCell(cell)} fill={cell.fill ?? FREE_RESOURCE_FILL} />
      ))}
      {children}
      {bar.slots.map((slot) => {
        const { line } = getFrameworkColors(slot.identity)
        const cell = insetShareBarCell(slot.box)
        return (
          <g key={cell.x}>
            {/* A new task covers its dashed slot when it has arrived. */}
            {slot.state !== 'allocated' && (
              <rect
                {...padRect(cell, -Math.min(1.5, cell.width / 4))}
                rx={cell.rx}
                fill="var(--paper)"
                stroke={line}
                strokeWidth={2}
                strokeDasharray="6 5"
              />
            )}
            <MesosMovingShapes during={slot.state === 'new' && 'changing'} offset={offsetOf?.(slot)}>
              {slot.state !== 'next' && (
                <rect {...cell} fill={`color-mix(in oklab, ${line} ${isPale ? 42 : 64}%, var(--paper))`} />
              )}
              {drawCaption?.(slot)}
            </MesosMovingShapes>
          </g>
        )
      })}
    </g>
  )
}
