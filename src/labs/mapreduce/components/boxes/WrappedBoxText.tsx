import { wrapText } from '../../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import type { JobLayout } from '../../layout/jobLayout.ts'
import ink from '../textStyles.module.css'

interface WrappedBoxTextProps {
  text: string
  box: PixelRect
  /** The baseline of the box's title. */
  from: number
  pad: number
  fontSizes: JobLayout['fontSizes']
}

/** Draws a text wrapped into as many lines as fit under the title of a box. */
export function WrappedBoxText({ text, box, from, pad, fontSizes }: WrappedBoxTextProps) {
  const lineHeight = fontSizes.text * 1.3
  const maxLines = Math.floor((box.y + box.height - from - 4) / lineHeight)
  if (text === '' || maxLines < 1) return null
  return wrapText(text, box.width - 2 * pad, fontSizes.text, maxLines).map((line, i) => (
    <text key={i} className={ink.plain} x={box.x + pad} y={from + lineHeight * (i + 1) + 1} fontSize={fontSizes.text}>
      {line}
    </text>
  ))
}
