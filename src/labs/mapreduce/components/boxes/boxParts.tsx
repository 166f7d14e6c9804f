import { wrapText } from '../../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import type { JobLayout } from '../../layout/jobLayout.ts'
import type { KeyListLayout } from '../../layout/keyRows.ts'
import { jobBoxPadding, jobBoxTitleBaseline } from '../../layout/text/boxText.ts'
import ink from '../textStyles.module.css'

/** The props that the boxes in all columns share. */
export interface JobBoxProps {
  box: PixelRect
  layout: JobLayout
  /** Whether the current event involves this box. */
  active: boolean
}

/** Draws a text wrapped into as many lines as fit under the title of a box. */
export function WrappedBoxText({ text, box, layout }: { text: string; box: PixelRect; layout: JobLayout }) {
  const { fontSizes } = layout
  const [pad, from] = [jobBoxPadding(box, layout), jobBoxTitleBaseline(box, layout)]
  const lineHeight = fontSizes.text * 1.3
  const maxLines = Math.floor((box.y + box.height - from - 4) / lineHeight)
  if (text === '' || maxLines < 1) return null
  return wrapText(text, box.width - 2 * pad, fontSizes.text, maxLines).map((line, i) => (
    <text key={i} className={ink.plain} x={box.x + pad} y={from + lineHeight * (i + 1) + 1} fontSize={fontSizes.text}>
      {line}
    </text>
  ))
}

/** Draws "… N more" as the last line of a box that cannot show all its keys. */
export function OmittedKeyCountLabel({
  rows: { more, moreAt },
  layout,
}: {
  rows: KeyListLayout<unknown>
  layout: JobLayout
}) {
  if (more === 0) return null
  return (
    <text className={ink.faint} {...moreAt} fontSize={layout.fontSizes.text}>
      … {more.toLocaleString('en')} more
    </text>
  )
}
