import { type CSSProperties, createContext, useContext } from 'react'
import { createArray } from '../../../engine/text/collections.ts'
import { fitSquaresInArea } from '../../../scene/graphics/evenDivision.ts'
import { type PixelRect, type Point, rectCenter } from '../../../scene/graphics/geometry.ts'
import { TONES } from '../../../scene/graphics/tones.ts'
import type { PositionedWordOrPair } from '../layout/text/boxText.ts'
import { monospaceCharWidth, PILL_PADDING, svgDxToNarrowPunctuation } from '../layout/text/flowTokens.ts'
import styles from './ClickableWords.module.css'

/** The key that the figure marks in every phase. */
export const MarkedKeyContext = createContext<string | undefined>(undefined)

/** Draws words, pairs and values. The user can click a word or a pair to follow its key. */
export function ClickableWords({ words }: { words: readonly PositionedWordOrPair[] }) {
  const markedKey = useContext(MarkedKeyContext)
  return words.map(({ text, keys, value = '', pill, isWrong, fontSize, x, y, width, height, origin }, i) => {
    const cell = monospaceCharWidth(fontSize)
    const travel = origin && { '--origin': `${origin.x - x}px ${origin.y - y}px`, '--turn': i / words.length }
    return (
      <g
        key={i}
        style={travel as CSSProperties | undefined}
        data-emitted={origin && true}
        className={styles.token}
        data-pill={pill}
        data-wrong={isWrong || undefined}
        data-key={keys[0]}
        data-lit={(markedKey !== undefined && keys.includes(markedKey)) || undefined}
      >
        {pill && <rect x={x - cell / 4} y={y} width={width + cell / 2} height={height} rx={height / 2} />}
        {pill !== 'slot' && (
          <text
            x={x + (pill ? (PILL_PADDING * cell) / 2 : 0)}
            y={y + height / 2 + fontSize * 0.355}
            dx={svgDxToNarrowPunctuation(text, fontSize)}
            fontSize={fontSize}
          >
            {text.slice(0, text.length - value.length)}
            {value && <tspan>{value}</tspan>}
          </text>
        )}
      </g>
    )
  })
}

/** The diamond that marks a key. */
export function MarkedKeyDiamond({ x, y, radius }: Point & { radius: number }) {
  return (
    <path
      fill={TONES.key.line}
      d={`M${x} ${y - radius}l${radius} ${radius}l${-radius} ${radius}l${-radius} ${-radius}z`}
    />
  )
}

interface PairDotsProps {
  /** A large task lists only its first keys. */
  keys: readonly string[]
  count: number | undefined
  area: PixelRect
  /** The number of pairs of the largest map task. */
  most: number
}

/** Draws one dot for each pair. If the largest map task has too many pairs for that, all tasks get bars of one scale. */
export function PairDots({ keys, count = keys.length, area, most: mostOfTasks }: PairDotsProps) {
  const markedKey = useContext(MarkedKeyContext)
  const layOutDots = (dots: number) => fitSquaresInArea(dots, area, 8, 17)
  const most = Math.max(mostOfTasks, count)
  const lastDot = layOutDots(most).boxAt(most - 1)
  if (count === 0 || area.height < 8) return null
  if (lastDot.y + lastDot.height > area.y + area.height + 1) {
    const height = Math.max(2, ((area.height - 4) * count) / most)
    return (
      <rect
        fill={TONES.background.line}
        x={area.x}
        y={area.y + area.height - 4 - height}
        width={area.width}
        height={height}
        rx={3}
      />
    )
  }
  const { side, boxAt } = layOutDots(count)
  return createArray(count, (i) => {
    const key = keys[i]
    const { x, y } = rectCenter(boxAt(i))
    // With only some keys, there would be fewer diamonds than pairs with the marked key.
    return keys.length >= count && key === markedKey ? (
      <MarkedKeyDiamond key={i} x={x} y={y} radius={side * 0.45} />
    ) : (
      <circle key={i} className={styles.dot} fill={TONES.faint.line} data-key={key} cx={x} cy={y} r={side * 0.27} />
    )
  })
}
