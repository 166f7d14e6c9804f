import { ChevronLeft, ChevronRight } from 'lucide-react'
import { formatCount, formatWithSeparators } from '../../../../engine/text/plural.ts'
import { clamp } from '../../../../scene/graphics/geometry.ts'
import { paintLine } from '../../../../scene/graphics/tones.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { useMeasuredWidth } from '../../../../ui/hooks/useElementSize.ts'
import type { TextPreparedForCounting, WordCountInputSplit } from './counting/openText.ts'
import { textBytesPerTickMark } from './counting/wordSearch.ts'
import type { SelectedWordOccurrence } from './WordDetailsPane.tsx'
import styles from './WordOccurrencesBySplitChart.module.css'

const [HEIGHT, CORNER, GAP, MIN_WIDTH] = [48, 10, 4, 40]
const SELECTED_LINE = paintLine('strong', 2.5)

/** At most five digits fit, so larger counts are abbreviated. */
const COMPACT = new Intl.NumberFormat('en', { notation: 'compact' })
const formatShortCount = (count: number) => (count < 100_000 ? formatWithSeparators(count) : COMPACT.format(count))

interface SplitChartProps {
  selection: SelectedWordOccurrence
  /** The reducer that sums the counts of this word. */
  reducer: number
  text: TextPreparedForCounting
}

/** Draws the splits of the text with a tick mark for each occurrence of the word, and each map task's count. */
export function WordOccurrencesBySplitChart({ selection, reducer, text: { splits, source } }: SplitChartProps) {
  const { found, split, hit, select } = selection
  const { word, count } = selection.word
  const [row, availableWidth] = useMeasuredWidth()
  const width = Math.max(MIN_WIDTH, (availableWidth - 2) / splits.length - GAP)
  const hits = found?.splits[split]?.hits ?? []
  const splitsWithWord = found?.splits.filter((split) => split.count > 0).length
  const { offset = 0, line } = hits[hit] ?? {}
  // Converts a byte offset in the text into an x coordinate within its split.
  const xInSplit = ({ offset: begin, length }: WordCountInputSplit, place: number) =>
    clamp(((place - begin) / Math.max(1, length)) * width, 2, width - 2)
  const step = textBytesPerTickMark(source.size)
  return (
    <>
      <div className={styles.about} data-aside>
        <h2>{word}</h2>
        <p>{splitsWithWord === undefined ? 'Searching…' : `in ${splitsWithWord} of ${splits.length} splits`}</p>
        <div>
          <Button
            className={styles.go}
            aria-label="Previous line"
            disabled={hit <= 0}
            onClick={() => select(split, hit - 1)}
          >
            <ChevronLeft size={18} />
          </Button>
          <Button
            className={styles.go}
            aria-label="Next line"
            disabled={hit + 1 >= hits.length}
            onClick={() => select(split, hit + 1)}
          >
            <ChevronRight size={18} />
          </Button>
          {line !== undefined && <span>line {formatWithSeparators(line)}</span>}
        </div>
      </div>
      <div className={styles.splits} ref={row}>
        <div className={styles.row}>
          {splits.map((one, i) => {
            const has = found?.splits[i]
            return (
              <button
                key={one.offset}
                type="button"
                className={styles.map}
                aria-pressed={i === split}
                aria-label={`Split ${i}, m${i}: ${has === undefined ? 'not counted yet' : formatCount(has.count, 'occurrence')}`}
                data-empty={has?.count === 0 || undefined}
                onClick={() => select(i, 0)}
              >
                <span>m{i}</span>
                <svg width={width} height={HEIGHT} aria-hidden="true">
                  <path
                    {...(i === split ? SELECTED_LINE : paintLine(has?.count === 0 ? 'faint' : 'muted', 1.25))}
                    d={`M1,1H${width - CORNER}L${width - 1},${CORNER}V${HEIGHT - 1}H1Z`}
                  />
                  <path
                    {...paintLine('key', 1.5)}
                    opacity={0.75}
                    d={has?.places.map((place) => `M${xInSplit(one, place * step)},12v28`).join('') ?? ''}
                  />
                  {i === split && line !== undefined && (
                    <path {...SELECTED_LINE} d={`M${xInSplit(one, offset)},4V${HEIGHT}`} />
                  )}
                </svg>
                <b>{has === undefined ? '…' : formatShortCount(has.count)}</b>
              </button>
            )
          })}
        </div>
        <p className={styles.sum}>
          <span>
            Sum at reducer {reducer}:{' '}
            <b className={styles.word} translate="no">
              {word} {formatWithSeparators(count)}
            </b>
          </span>
        </p>
      </div>
    </>
  )
}
