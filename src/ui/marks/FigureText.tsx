import { type ComponentProps, createContext, use } from 'react'
import { firstTextThatFits } from '../../scene/graphics/firstTextThatFits.ts'
import { type FigureFont, truncateTextToWidth, wrapText } from '../../scene/graphics/fitText.ts'
import type { Point } from '../../scene/graphics/geometry.ts'
import { paintText, TONES, type Tone } from '../../scene/graphics/tones.ts'
import styles from './FigureText.module.css'

export interface FigureTextProps extends Point, Omit<ComponentProps<'text'>, 'x' | 'y' | 'width' | 'children'> {
  /** A single text is truncated to `width`. Of several versions, the first that fits is drawn, or else none. */
  text: string | number | readonly string[]
  width?: number
  /** Wraps a single text into at most this many lines, which continue below `y`. */
  maxLines?: number
  size?: number
  weight?: number
  font?: FigureFont
  tone?: Tone
  anchor?: 'start' | 'middle' | 'end'
  /** The width of an outline in the background color, which keeps the text readable on top of lines. */
  outline?: number
  /** Whether the text up to the first colon is bold. */
  hasBoldPrefix?: boolean
}

/** A thumbnail leaves out all text, which would be too small to read. */
export const IsFigureTextVisibleContext = createContext(true)

const LINE_HEIGHT = 1.3
/** The distance from the middle of a line to its baseline, as a share of the font size. */
const BASELINE = 0.35

/** The text of a figure. `y` is the vertical center of its first line. */
export function FigureText(props: FigureTextProps) {
  const { x, y, text, width = Infinity, maxLines, size = 14, weight, font, tone = 'plain', ...others } = props
  const { anchor, outline, hasBoldPrefix, className, ...attributes } = others
  if (!use(IsFigureTextVisibleContext)) return null
  const lines =
    typeof text === 'object'
      ? [firstTextThatFits(text, width, size, font) ?? '']
      : maxLines === undefined
        ? [truncateTextToWidth(String(text), width, size, font)]
        : wrapText(String(text), width, size, maxLines, font)
  const halo = outline && { stroke: 'var(--paper)', strokeWidth: outline, paintOrder: 'stroke' }
  return lines.map(
    (line, i) =>
      line !== '' && (
        <text
          key={i}
          x={x}
          y={y + (BASELINE + i * LINE_HEIGHT) * size}
          fill={TONES[tone].ink}
          fontSize={size}
          fontWeight={weight}
          fontFamily={font && `var(--font-${font})`}
          className={font === 'code' ? `${styles.code} ${className ?? ''}` : className}
          textAnchor={anchor}
          strokeLinejoin={halo ? 'round' : undefined}
          {...halo}
          {...attributes}
        >
          {hasBoldPrefix && line.includes(':') ? withBoldPrefix(line) : line}
        </text>
      ),
  )
}

/** The smallest text of a figure, for cards and tables. It is bold unless it is gray. */
export function SmallFigureText({ tone = 'plain', ...text }: FigureTextProps) {
  return <FigureText size={13} {...paintText(tone)} {...text} />
}

function withBoldPrefix(line: string) {
  const length = line.indexOf(':') + 1
  return [
    <tspan key="prefix" fontWeight={650}>
      {line.slice(0, length)}
    </tspan>,
    line.slice(length),
  ]
}
