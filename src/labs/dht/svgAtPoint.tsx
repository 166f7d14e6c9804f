import type { SVGProps } from 'react'
import type { Point } from '../../scene/graphics/geometry.ts'

/** An SVG circle whose center is `at`. */
export function CircleAtPoint({ at, ...circle }: SVGProps<SVGCircleElement> & { at: Point }) {
  return <circle cx={at.x} cy={at.y} {...circle} />
}

/** One line of SVG text that is vertically centered on `at`. */
export function TextAtPoint({ at, ...text }: SVGProps<SVGTextElement> & { at: Point }) {
  return <text x={at.x} y={at.y} dy="0.36em" {...text} />
}
