import { range } from 'd3-array'
import type { ReactNode } from 'react'
import { divideAndConquerUrlCodec } from '../../../../page-models/threads/divide-and-conquer/urlState.ts'
import { rectCenteredAt } from '../../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'

/** Draws the work at the top, one box for each worker below it, and the result at the bottom. */
export function drawDivideAndConquerThumbnail(urlState: string, { width, height }: ElementSize): ReactNode {
  const { workers } = divideAndConquerUrlCodec.read(urlState)
  const columns = range(workers).map((i) => (width * (i + 0.5)) / workers)
  const [center, top, middle, bottom] = [width / 2, height * 0.15, height / 2, height * 0.85]
  const box = (x: number, y: number, boxWidth: number, fill: string) => (
    <rect key={x} {...rectCenteredAt({ x, y }, boxWidth, height * 0.16)} rx={6} fill={fill} />
  )
  return (
    <g stroke="var(--ink)" strokeWidth={2}>
      {columns.map((x) => (
        <polyline key={x} points={[center, top, x, middle, center, bottom].join(' ')} fill="none" />
      ))}
      {box(center, top, width * 0.6, 'var(--paper)')}
      {columns.map((x) => box(x, middle, width * 0.2, 'var(--band-b)'))}
      {box(center, bottom, width * 0.3, 'var(--chg-tint)')}
    </g>
  )
}
