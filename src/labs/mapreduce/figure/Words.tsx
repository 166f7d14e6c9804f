import { createContext, useContext } from 'react'
import type { Token } from '../drawing/flow.ts'
import type { Word } from '../drawing/words.ts'
import { CodeText, PairSpans } from './CodeText.tsx'
import ink from './ink.module.css'
import styles from './Words.module.css'

/** The word that the user follows. */
export const Followed = createContext<string | undefined>(undefined)

/** The key that the headline quotes. */
export const Featured = createContext<string | undefined>(undefined)

/** Returns whether the keys of a piece of text include the followed word. */
export function useIsFollowed(keys: readonly string[]): boolean {
  const followed = useContext(Followed)
  return followed !== undefined && keys.includes(followed)
}

/** Draws words that the user can click to follow. The followed word is highlighted. */
export function Words({ words, tone, size }: { words: readonly Word[]; tone: string; size: number }) {
  return words.map((word, i) => <OneWord key={i} word={word} tone={tone} size={size} />)
}

export function OneWord({ word, tone, size }: { word: Word; tone: string; size: number }) {
  const { text, keys, pair, x, y, width } = word
  return (
    <Followable keys={keys} highlightBox={{ x: x - 2, y: y - size * 0.9, width: width + 4, height: size * 1.16 }}>
      <CodeText text={text} className={pair ? ink.faintMono : tone} x={x} y={y} size={size}>
        {pair && <PairSpans pair={pair} />}
      </CodeText>
    </Followable>
  )
}

/**
 * Wraps content that represents a word. Clicking it follows the word, and it is highlighted while the word is followed.
 */
export function Followable({
  keys,
  highlightBox,
  children,
}: {
  keys: Token['keys']
  /** The rectangle of the highlight behind the content. */
  highlightBox: { readonly x: number; readonly y: number; readonly width: number; readonly height: number }
  children: React.ReactNode
}) {
  const isLit = useIsFollowed(keys)
  const featured = useContext(Featured)
  const isFeatured = keys.length === 1 && keys[0] === featured
  return (
    <g
      className={isLit ? styles.lit : keys.length > 0 ? styles.word : ''}
      data-key={keys[0]}
      data-lit={isLit || undefined}
    >
      {(isLit || isFeatured) && (
        <rect className={isLit ? ink.lit : ink.featured} {...highlightBox} rx={Math.min(5, highlightBox.height / 4)} />
      )}
      {children}
    </g>
  )
}

/** Returns the highlight rectangle for a whole row of a box. */
export function litRow({ x, y, width }: { x: number; y: number; width: number }, size: number) {
  return { x: x - 3, y: y - size * 0.92, width: width + 6, height: size * 1.2 }
}
