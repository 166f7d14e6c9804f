import { useRef } from 'react'
import { inclusiveIntegerRange } from '../../../../engine/text/collections.ts'
import { formatWithSeparators } from '../../../../engine/text/plural.ts'
import { clamp } from '../../../../scene/graphics/geometry.ts'
import { paintLine, TONES } from '../../../../scene/graphics/tones.ts'
import { useElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import type { RankedWord } from './counting/wordTables.ts'
import styles from './WordRankMinimap.module.css'

const WIDTH = 92
/** The number of points on the curve. More points would make no visible difference. */
const OUTLINE_POINTS = 80

interface WordRankMinimapProps {
  words: readonly RankedWord[]
  /** The range of ranks that the list shows. */
  from: number
  to: number
  chosen: number | undefined
  onGo(rank: number): void
}

/** Plots the counts of all words by rank on logarithmic scales, and marks the range that the list currently shows. */
export function WordRankMinimap({ words, from, to, chosen, onGo }: WordRankMinimapProps) {
  const box = useRef<HTMLDivElement>(null)
  const height = useElementSize(box)?.height ?? 0
  const total = Math.max(2, words.length)
  const yOfRank = (rank: number) => (Math.log(Math.max(1, rank)) / Math.log(total)) * (height - 4) + 2
  const rankAt = (y: number) => Math.round(total ** clamp((y - 2) / (height - 4), 0, 1))
  const maxLogCount = Math.log(1 + (words[0]?.count ?? 1))
  const outline = inclusiveIntegerRange(0, OUTLINE_POINTS).map((i) => {
    const rank = Math.min(words.length, Math.round(total ** (i / OUTLINE_POINTS)))
    const { count = 1 } = words[rank - 1] ?? {}
    return `${(Math.log(1 + count) / maxLogCount) * (WIDTH - 4)},${yOfRank(rank)}`
  })
  const ticks = [1, 10, 100, 1000, 10_000, 100_000, 1_000_000].filter((rank) => rank * 2 < total)
  // Hidden from screen readers, because each row of the list also gives its rank.
  return (
    <div className={styles.overview} data-aside ref={box} aria-hidden="true">
      <span className={styles.title}>Rank</span>
      {height > 0 && words.length > 1 && (
        <svg
          aria-hidden="true"
          width={WIDTH}
          height={height}
          onPointerDown={({ currentTarget, pointerId, nativeEvent }) => {
            currentTarget.setPointerCapture(pointerId)
            onGo(rankAt(nativeEvent.offsetY))
          }}
          onPointerMove={({ buttons, nativeEvent }) => buttons === 1 && onGo(rankAt(nativeEvent.offsetY))}
        >
          <polygon fill="var(--sunken)" points={`0,2 ${outline.join(' ')} 0,${height - 2}`} />
          <rect
            {...paintLine('strong', 2)}
            x={1}
            y={yOfRank(from) - 1}
            width={WIDTH - 2}
            height={Math.max(6, yOfRank(to) - yOfRank(from) + 1)}
            rx={4}
          />
          {[...ticks, words.length].map((rank) => (
            <FigureText
              key={rank}
              x={10}
              y={Math.min(height - 10.5, yOfRank(rank) + 10.5)}
              text={formatWithSeparators(rank)}
              size={13}
              outline={4}
              stroke="var(--sunken)"
            />
          ))}
          {chosen !== undefined && <path fill={TONES.key.line} d={`M0,${yOfRank(chosen)}l7,-7l7,7l-7,7z`} />}
        </svg>
      )}
    </div>
  )
}
