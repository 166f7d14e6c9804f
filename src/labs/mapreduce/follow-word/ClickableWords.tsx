import { createContext, useContext } from 'react'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { KeyValuePairSpans, MonospaceText } from '../components/MonospaceText.tsx'
import ink from '../components/textStyles.module.css'
import type { PositionedWordOrPair } from '../layout/text/boxText.ts'
import type { WordOrPairToken } from '../layout/text/flowTokens.ts'
import styles from './ClickableWords.module.css'

/** The word that the user has chosen to follow (highlight) through the job. */
export const FollowedWordContext = createContext<string | undefined>(undefined)

/** The key to highlight in the figure, because the current headline quotes it. */
export const KeyQuotedInHeadlineContext = createContext<string | undefined>(undefined)

interface FollowableWordsProps {
  words: readonly PositionedWordOrPair[]
  /** The CSS class of the text. */
  tone?: string
  size: number
}

/** Draws words that the user can click to follow. The followed word is highlighted. */
export function ClickableWords({ words, tone = ink.data, size }: FollowableWordsProps) {
  return words.map(({ text, keys, pair, x, y, width }, i) => (
    <WordClickTarget
      key={i}
      keys={keys}
      highlightBox={{ x: x - 2, y: y - size * 0.9, width: width + 4, height: size * 1.16 }}
    >
      <MonospaceText text={text} className={pair ? ink.faintMono : tone} x={x} y={y} size={size}>
        {pair && <KeyValuePairSpans pair={pair} />}
      </MonospaceText>
    </WordClickTarget>
  ))
}

interface FollowableWordClickAreaProps {
  keys: WordOrPairToken['keys']
  /** The rectangle of the highlight behind the content. */
  highlightBox: PixelRect
  children: React.ReactNode
}

/**
 * Wraps content that represents a word. Clicking it follows the word, and it is highlighted while the word is followed.
 */
export function WordClickTarget({ keys, highlightBox, children }: FollowableWordClickAreaProps) {
  const followed = useContext(FollowedWordContext)
  const isFollowed = followed !== undefined && keys.includes(followed)
  const featured = useContext(KeyQuotedInHeadlineContext)
  const isFeatured = keys.length === 1 && keys[0] === featured
  return (
    <g
      className={isFollowed ? styles.lit : keys.length > 0 ? styles.word : ''}
      data-key={keys[0]}
      data-lit={isFollowed || undefined}
    >
      {(isFollowed || isFeatured) && (
        <rect
          className={isFollowed ? ink.lit : ink.featured}
          {...highlightBox}
          rx={Math.min(5, highlightBox.height / 4)}
        />
      )}
      {children}
    </g>
  )
}

/** Returns the highlight rectangle for a whole row of a box. */
export function rowHighlightBox({ x, y, width }: Omit<PixelRect, 'height'>, size: number): PixelRect {
  return { x: x - 3, y: y - size * 0.92, width: width + 6, height: size * 1.2 }
}
