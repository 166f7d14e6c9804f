import type { KeyValuePair } from '../../../protocols/mapreduce/state.ts'
import { getCategoryStyleForIndex } from '../../../scene/graphics/categoryStyle.ts'
import { estimateTextWidth, truncateLabel } from '../../../scene/graphics/fitText.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { svgFillForReducer } from '../components/shapes.tsx'
import styles from './diagram.module.css'
import { DiagramText } from './diagramParts.tsx'
import type { ReducerInShuffleDiagram } from './shuffleModel.ts'

const MAX_KEY_LENGTH = 8

/** Returns `size`, or a smaller font size if the text would be wider than `maxWidth`. */
function fitFontSize(text: string, size: number, maxWidth: number): number {
  return Math.min(size, (size * maxWidth) / estimateTextWidth(text, size, 'code'))
}

interface PairTextProps extends Point {
  readonly pair: KeyValuePair
  readonly anchor: 'middle' | 'end'
  readonly maxWidth: number
}

/** Draws a pair such as (a, 1). */
export function DiagramKeyValuePairText({ pair: [fullKey, value], maxWidth, ...position }: PairTextProps) {
  const key = truncateLabel(fullKey, MAX_KEY_LENGTH)
  return (
    <DiagramText {...position} tone="code" size={fitFontSize(`(${key}, ${value})`, 42, maxWidth)}>
      (<tspan className={styles.key}>{key}</tspan>, <tspan className={styles.value}>{value}</tspan>)
    </DiagramText>
  )
}

interface GroupTextProps extends Point {
  readonly group: ReducerInShuffleDiagram['groups'][number]
  readonly maxSize: number
  readonly maxWidth: number
  readonly isHighlighted: boolean
}

/** Draws a key with its list of values, such as a → [1, 5]. */
export function DiagramKeyWithValues({
  group: [fullKey, values],
  x,
  y,
  maxSize,
  maxWidth,
  isHighlighted,
}: GroupTextProps) {
  const [key, list] = [truncateLabel(fullKey, MAX_KEY_LENGTH), `[${values.join(', ')}]`]
  const size = fitFontSize(`${key} → ${list}`, maxSize, maxWidth)
  const listX = x + estimateTextWidth(`${key} > `, size, 'code')
  const width = estimateTextWidth(list, size, 'code') + 8
  return (
    <g data-group={key}>
      {isHighlighted && (
        <>
          <rect
            className={styles.highlight}
            x={listX - 4}
            y={y - 0.68 * size}
            width={width}
            height={1.36 * size}
            rx={6}
          />
          <path className={styles.underline} d={`M${listX - 4} ${y + 0.68 * size}h${width}`} />
        </>
      )}
      <DiagramText x={x} y={y} tone="code" size={size}>
        <tspan className={styles.key}>{key}</tspan> →{' '}
        <tspan className={styles.value} x={listX}>
          {list}
        </tspan>
      </DiagramText>
    </g>
  )
}

/**
 * Draws a square in a reducer's color and pattern, centered on a point. It is enlarged with a transform, so that the
 * fill pattern grows too.
 */
export function DiagramReducerSwatch({ reducer, x, y }: Point & { readonly reducer: number }) {
  return (
    <rect
      transform={`translate(${x} ${y}) scale(1.85) translate(-9 -9)`}
      width={18}
      height={18}
      rx={4}
      fill={svgFillForReducer(reducer)}
      stroke={`var(--cat-${getCategoryStyleForIndex(reducer)})`}
    />
  )
}
