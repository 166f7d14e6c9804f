import type { SVGProps } from 'react'
import type { Point } from '../../scene/graphics/geometry.ts'

/** An SVG circle whose center is `at`. */
export function CircleAtPoint({ at, ...circle }: SVGProps<SVGCircleElement> & { at: Point }) {
  return <circle cx={at.x} cy={at.y} {...circle} />
}
