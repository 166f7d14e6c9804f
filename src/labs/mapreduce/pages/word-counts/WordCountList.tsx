import { type KeyboardEvent, useEffect, useRef, useState } from 'react'
import { useElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { barChartAxisMaximum, type RankedWord } from './counting/wordTables.ts'
import styles from './WordCountList.module.css'
import { WordRankMinimap } from './WordRankMinimap.tsx'

/** Must match the row height in the style sheet. */
const ROW_HEIGHT_PX = 31
/** Browsers do not render content beyond roughly ten million pixels. */
const MAX_ROWS = 300_000
/** The height of the legend above the rows. */
const HEADER_HEIGHT_PX = 22
/** The height of the area where the selected word is pinned while its row is scrolled out of view. */
const PINNED_HEIGHT_PX = 66

interface WordCountListProps {
  /** The words to list, filtered and sorted. */
  words: readonly RankedWord[]
  /** All words, most frequent first. */
  all: readonly RankedWord[]
  chosen: RankedWord | undefined
  onChoose(word: string): void
}

/** Lists words with their counts as bars. Only the visible rows are rendered. */
export function WordCountList({ words, all, chosen, onChoose }: WordCountListProps) {
  const frame = useRef<HTMLDivElement>(null)
  const box = useRef<HTMLDivElement>(null)
  const height = Math.max(0, (useElementSize(frame)?.height ?? 0) - HEADER_HEIGHT_PX)
  const [top, setTop] = useState(0)
  const first = Math.min(Math.floor(top / ROW_HEIGHT_PX), Math.max(0, words.length - 1))
  const last = Math.min(words.length, MAX_ROWS, Math.ceil((top + height) / ROW_HEIGHT_PX))
  const shown = words.slice(first, last)
  const chosenIndex = chosen === undefined ? -1 : words.indexOf(chosen)
  // Compute this from the space for the whole list, not from the list's current height. Pinning a row makes the list
  // shorter, which could change the result and make the row flicker.
  const isPinned =
    chosenIndex >= 0 &&
    (chosenIndex * ROW_HEIGHT_PX < top - ROW_HEIGHT_PX / 2 ||
      (chosenIndex + 1) * ROW_HEIGHT_PX > top + height - PINNED_HEIGHT_PX + ROW_HEIGHT_PX / 2)
  const scale = barChartAxisMaximum(shown.reduce((max, { count }) => Math.max(max, count), 1))
  const goTo = (index: number) => {
    const { current } = box
    if (current === null) return
    const [above, below] = [index * ROW_HEIGHT_PX, (index + 1) * ROW_HEIGHT_PX - current.clientHeight]
    current.scrollTop = Math.max(below, Math.min(above, current.scrollTop))
  }
  // Scroll to the top when the order or the search changes.
  // biome-ignore lint/correctness/useExhaustiveDependencies: the effect must run again when the list changes
  useEffect(() => {
    if (box.current !== null) box.current.scrollTop = 0
  }, [words])
  const move = (event: KeyboardEvent) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (step === undefined) return
    event.preventDefault()
    const next = Math.max(0, Math.min(words.length - 1, chosenIndex + step))
    const word = words[next]
    if (word === undefined) return
    onChoose(word.word)
    goTo(next)
  }
  const isByCount = words === all
  return (
    <div className={styles.frame} ref={frame} data-wide={(all[0]?.count ?? 0) >= 100_000 || undefined}>
      <p className={styles.key}>
        <span>
          <i className={styles.exactMatches} /> Exact spelling
        </span>
        {shown.some(({ count, exactCount }) => count > exactCount) && (
          <span>
            <i className={styles.others} /> Other spellings
          </span>
        )}
        <span className={styles.scale}>{scale.toLocaleString('en')}</span>
      </p>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the arrow keys move among its buttons. */}
      <div
        className={styles.list}
        ref={box}
        style={{ height: Math.floor((height - (isPinned ? PINNED_HEIGHT_PX : 0)) / ROW_HEIGHT_PX) * ROW_HEIGHT_PX }}
        onScroll={({ currentTarget }) => setTop(currentTarget.scrollTop)}
        onKeyDown={move}
      >
        <ol style={{ height: Math.min(words.length, MAX_ROWS) * ROW_HEIGHT_PX }}>
          {shown.map((one, i) => (
            <li
              key={one.word}
              style={{ top: (first + i) * ROW_HEIGHT_PX }}
              aria-posinset={first + i + 1}
              aria-setsize={words.length}
            >
              <Row word={one} scale={scale} isChosen={one === chosen} onChoose={onChoose} />
            </li>
          ))}
        </ol>
        {words.length === 0 && <p className={styles.none}>No words match your search.</p>}
      </div>
      {chosen !== undefined && isPinned && (
        <div className={styles.pinned} style={{ height: PINNED_HEIGHT_PX }}>
          <p>
            {chosenIndex < first
              ? 'Selected word (higher in the list)'
              : `${(chosenIndex - Math.round((top + height - PINNED_HEIGHT_PX) / ROW_HEIGHT_PX)).toLocaleString('en')} more`}
          </p>
          <Row word={chosen} scale={scale} isChosen onChoose={() => goTo(chosenIndex)} />
        </div>
      )}
      {isByCount && (
        <WordRankMinimap
          words={all}
          from={first + 1}
          to={last}
          chosen={chosen?.rank}
          onGo={(rank) => {
            if (box.current !== null) box.current.scrollTop = (rank - 1) * ROW_HEIGHT_PX
          }}
        />
      )}
    </div>
  )
}

interface RowProps {
  word: RankedWord
  scale: number
  isChosen: boolean
  onChoose(word: string): void
}

function Row({ word: { word, count, exactCount, rank }, scale, isChosen, onChoose }: RowProps) {
  // The pinned word may be far more frequent than the visible words, so its bar can exceed the scale.
  const isLonger = count > scale
  const share = (part: number) => `${(Math.min(part, scale) / scale) * 100}%`
  return (
    <button
      type="button"
      className={styles.row}
      aria-pressed={isChosen}
      data-word={word}
      onClick={() => onChoose(word)}
    >
      <span className={styles.rank}>{rank.toLocaleString('en')}</span>
      <span className={styles.word}>{word}</span>
      <span className={styles.bar} data-longer={isLonger || undefined}>
        {exactCount > 0 && <i className={styles.exactMatches} style={{ width: share(exactCount) }} />}
        {count > exactCount && <i className={styles.others} style={{ width: share(count - exactCount) }} />}
      </span>
      <b>{count.toLocaleString('en')}</b>
    </button>
  )
}
