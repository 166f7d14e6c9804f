import { useRef } from 'react'
import type { PlayheadPositionOnAxis } from '../scrubber/playhead.ts'
import { usePlayheadAnimation } from '../scrubber/playhead.ts'

/** An SVG clip path that keeps only the part of the timeline to the left of the playhead. */
export function PlayheadClipPath({
  id,
  playhead,
  height,
}: {
  id: string
  playhead: PlayheadPositionOnAxis
  height: number
}) {
  const rect = useRef<SVGRectElement>(null)
  usePlayheadAnimation(playhead, (x) => rect.current?.setAttribute('width', String(Math.max(0, x + 400))))
  return (
    <clipPath id={id}>
      <rect ref={rect} x={-400} y={-50} height={height} />
    </clipPath>
  )
}
