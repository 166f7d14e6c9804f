import type { SVGProps } from 'react'
import type { PixelRect, Point } from '../../../scene/graphics/geometry.ts'

/** The distance from the middle of a line of text to its baseline. */
const BASELINE_OFFSET = 4.6

/** Text that is centered on a point. */
export function ThumbnailLabel({ at, ...text }: { at: Point } & SVGProps<SVGTextElement>) {
  return (
    <text
      x={at.x}
      y={at.y + BASELINE_OFFSET}
      textAnchor="middle"
      fontSize={13}
      fontWeight={500}
      fill="var(--ink-2)"
      {...text}
    />
  )
}

interface ThumbnailLabeledBoxProps {
  box: PixelRect
  label: string
  fill?: string
}

export function ThumbnailLabeledBox({ box, label, fill = 'var(--paper)' }: ThumbnailLabeledBoxProps) {
  return (
    <>
      <rect {...box} rx={7} fill={fill} stroke="var(--ink-2)" strokeWidth={1.5} />
      <ThumbnailLabel at={{ x: box.x + box.width / 2, y: box.y + box.height / 2 }}>{label}</ThumbnailLabel>
    </>
  )
}

/** A file or block: a square with one corner cut off. `at` is its top left corner. */
export function ThumbnailFileIcon({ at, side, ...path }: { at: Point; side: number } & SVGProps<SVGPathElement>) {
  const corner = Math.round(side * 0.3)
  const edge = side - corner
  return (
    <path
      d={`M${at.x} ${at.y}h${edge}l${corner} ${corner}v${edge}h${-side}z`}
      strokeLinejoin="round"
      strokeWidth={1.5}
      {...path}
    />
  )
}

/** The path of a message in flight: solid behind the message, dotted ahead of it. */
export function ThumbnailMessagePath({ behind, ahead }: { behind: string; ahead: string }) {
  return (
    <g fill="none" stroke="var(--msg)" strokeWidth={2.2} strokeLinecap="round">
      <path d={behind} />
      <path d={ahead} strokeDasharray="0.1 4.5" markerEnd="url(#head-message)" />
    </g>
  )
}
