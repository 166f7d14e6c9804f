import { createContext, useContext } from 'react'
import { fitSquaresInArea } from '../../../scene/graphics/evenDivision.ts'
import { type PixelRect, type Point, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { PositionedWordOrPair } from '../layout/text/boxText.ts'
import { monospaceCharWidth, PILL_PADDING, svgDxToNarrowPunctuation } from '../layout/text/flowTokens.ts'
import styles from './ClickableWords.module.css'

/** The key that the figure marks in every phase. */
export const MarkedKeyContext = createContext<string | undefined>(undefined)

/** Draws words, pairs and values. The user can click a word or a pair to follow its key. */
export function ClickableWords({ words }: { words: readonly PositionedWordOrPair[] }) {
  const markedKey = useContext(MarkedKeyContext)
  return words.map(({ text, keys, value = '', pill, isWrong, fontSize, x, y, width, height }, i) => {
    const cell = monospaceCharWidth(fontSize)
    return (
      <g
        key={i}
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
      className={styles.diamond}
      d={`M${x} ${y - radius}l${radius} ${radius}l${-radius} ${radius}l${-radius} ${-radius}z`}
    />
  )
}

/** Draws one dot for each pair of a folded phase. The pairs of the marked key are diamonds. */
export function PairDots({ keys, area, zoom }: { keys: readonly string[]; area: PixelRect; zoom: number }) {
  const markedKey = useContext(MarkedKeyContext)
  const { side, boxAt } = fitSquaresInArea(keys.length, area, 8 * zoom, 17 * zoom)
  // With only some of their dots, a large task and a small task would look the same.
  if (boxAt(keys.length - 1).y + side > area.y + area.height + 1) return null
  return keys.map((key, i) => {
    const { x, y } = rectCenter(boxAt(i))
    return key === markedKey ? (
      <MarkedKeyDiamond key={i} x={x} y={y} radius={side * 0.45} />
    ) : (
      <circle key={i} className={styles.dot} data-key={key} cx={x} cy={y} r={side * 0.27} />
    )
  })
}
