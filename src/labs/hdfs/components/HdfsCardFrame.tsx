import { use } from 'react'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { FigureText, IsFigureTextVisibleContext } from '../../../ui/marks/FigureText.tsx'
import type { HdfsLayout } from '../layout/hdfsLayout.ts'
import styles from './figure.module.css'

interface HdfsCardFrameProps {
  box: PixelRect
  layout: Pick<HdfsLayout, 'inset' | 'titleHeight'>
  title: string
  /** The wordings of the subtitle, longest first. If none fits, the last one is truncated. */
  subtitles: readonly string[]
}

/** Draws the outline and the title line of the client's or the namenode's card. */
export function HdfsCardFrame({ box, layout: { inset, titleHeight }, title, subtitles }: HdfsCardFrameProps) {
  const [titleSize, subtitleSize] = titleHeight > 30 ? [17, 15] : [14, 13]
  const width = box.width - 2 * inset
  const offset = 1.03 * estimateTextWidth(title, titleSize) + 9
  const [x, y] = [box.x + inset, box.y + 0.5 * titleHeight + 1.5]
  const subtitle = firstTextThatFits(subtitles, width - offset, subtitleSize) ?? subtitles.at(-1) ?? ''
  return (
    <>
      <rect className={styles.frame} {...box} rx={12} />
      <FigureText
        className={styles.name}
        {...{ x, y, width }}
        size={titleSize}
        tone="strong"
        weight={650}
        text={title}
      />
      {width - offset > 40 && (
        <FigureText x={x + offset} y={y + 0.5} width={width - offset} size={subtitleSize} text={subtitle} />
      )}
    </>
  )
}

export const HdfsCardTooltip = ({ text }: { text: string }) => use(IsFigureTextVisibleContext) && <title>{text}</title>
