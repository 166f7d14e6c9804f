import type { ComponentProps } from 'react'
import type { PixelRect } from '../../scene/graphics/geometry.ts'
import { paintShape } from '../../scene/graphics/tones.ts'
import { FigureText, type FigureTextProps } from './FigureText.tsx'

type BoxTextProps = Omit<FigureTextProps, 'x' | 'y'> & { box: PixelRect }

export const ANCHOR_POSITIONS = { start: 0, middle: 0.5, end: 1 }

/** A line of text that fits into the width of a box. It is centered vertically and, by default, horizontally. */
export function BoxText({ box: { x, y, width, height }, anchor = 'middle', ...text }: BoxTextProps) {
  return <FigureText x={x + ANCHOR_POSITIONS[anchor] * width} y={y + height / 2} {...{ width, anchor }} {...text} />
}

interface LabeledBoxProps extends BoxTextProps {
  /** By default, the ends of the box are round. */
  radius?: number
  /** Attributes of the rectangle, which override the colors of the tone. */
  shape?: ComponentProps<'rect'>
}

/** A tinted rectangle with a text in the same tone. */
export function LabeledBox({ box, radius = box.height / 2, shape, tone = 'plain', ...text }: LabeledBoxProps) {
  const { x, y, width, height } = box
  return (
    <>
      <rect {...{ x, y, width, height }} rx={radius} {...paintShape(tone)} {...shape} />
      <BoxText box={box} tone={tone} {...text} />
    </>
  )
}
