import { uiFits, wrap } from '../drawing/fit.ts'
import type { Box, JobLayout } from '../drawing/layout.ts'
import ink from './ink.module.css'

/** Draws a text wrapped into as many lines as fit under the title of a box. */
export function Lines({
  text,
  box,
  from,
  pad,
  fontSizes,
}: {
  text: string
  box: Box
  /** The baseline of the box's title. */
  from: number
  pad: number
  fontSizes: JobLayout['fontSizes']
}) {
  const lead = fontSizes.text * 1.3
  const most = Math.floor((box.y + box.height - from - 4) / lead)
  if (text === '' || most < 1) return null
  return wrap(text, uiFits(box.width - 2 * pad, fontSizes.text), most).map((line, i) => (
    <text key={i} className={ink.plain} x={box.x + pad} y={from + lead * (i + 1) + 1} fontSize={fontSizes.text}>
      {line}
    </text>
  ))
}
