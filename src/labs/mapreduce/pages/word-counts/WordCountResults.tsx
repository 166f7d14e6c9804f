import { maxIndex } from 'd3-array'
import { Download } from 'lucide-react'
import { type ReactNode, useMemo, useState } from 'react'
import { encodeUtf8 } from '../../../../engine/input/utf8.ts'
import { formatSpreadsheetCsv } from '../../../../engine/text/csv.ts'
import { formatWithSeparators } from '../../../../engine/text/plural.ts'
import { sumOfField } from '../../../../protocols/collections.ts'
import { reducerForKey } from '../../../../protocols/mapreduce/data/partitioners.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { SegmentedControl } from '../../../../ui/controls/SegmentedControl.tsx'
import { downloadFile } from '../../../../ui/dom/download.ts'
import { LabPageFooter, LabPageFrame } from '../../../../ui/page/LabPageFrame.tsx'
import { filterRankedWords, type RankedWord, sortRankedWords, type WordMatchingMode } from './counting/wordTables.ts'
import { useSearchAndSortControls } from './useSearchAndSortControls.tsx'
import { type TextWithWordCounts, useWordSearch } from './useWordCounts.ts'
import { WordCountList } from './WordCountList.tsx'
import styles from './WordCountResults.module.css'
import { WordDetailsPane } from './WordDetailsPane.tsx'
import { WordOccurrencesBySplitChart } from './WordOccurrencesBySplitChart.tsx'

const MODES = { asTheyStand: 'Exact words', plain: 'Ignore case and punctuation' } as const
const ORDERS = { count: 'By count', alphabet: 'A to Z' } as const

interface WordCountResultsProps {
  counted: TextWithWordCounts
  mode: WordMatchingMode
  /** The selected word. If undefined, the most frequent word is selected. */
  word: string | undefined
  /** The control for choosing another text. */
  picker: ReactNode
  onShow(change: { mode?: WordMatchingMode; word?: string }): void
}

/** Lists all words of a text and shows where the selected word occurs. */
export function WordCountResults({ counted, mode, word, picker, onShow }: WordCountResultsProps) {
  const { text } = counted
  const words = counted.words[mode]
  const total = useMemo(() => sumOfField(words, 'count'), [words])
  const { search, order, controls } = useSearchAndSortControls(
    'words',
    `Search ${formatWithSeparators(words.length)} words`,
    ORDERS,
  )
  const ordered = useMemo(() => sortRankedWords(words, order), [words, order])
  const rows = useMemo(() => filterRankedWords(ordered, search), [ordered, search])
  const chosen = useMemo(
    () =>
      words.find((candidate) => candidate.word === word) ??
      words.find((candidate) => candidate.word === word?.toLowerCase()) ??
      words[0],
    [words, word],
  )
  const { found, share } = useWordSearch(counted, chosen?.word, mode)
  const [selection, setSelection] = useState<{ of: RankedWord; split: number; hit: number }>()
  const busiestSplit = found ? maxIndex(found.splits, ({ count }) => count) : 0
  const { split, hit } =
    selection !== undefined && selection.of === chosen ? selection : { split: busiestSplit, hit: 0 }
  const occurrence = chosen && {
    word: chosen,
    found,
    split,
    hit,
    select: (split: number, hit: number) => setSelection({ of: chosen, split, hit }),
  }
  const { job } = text
  const reducer = chosen === undefined ? 0 : reducerForKey(encodeUtf8(chosen.word), job.partitioner, job.reducers)
  const downloadCsv = () => {
    const counts = rows.map(({ word, count }) => [word, count])
    downloadFile(
      `${text.name.replace(/\.\w+$/, '')}-words.csv`,
      'text/csv',
      formatSpreadsheetCsv([['word', 'count'], ...counts]),
    )
  }
  return (
    <LabPageFrame
      title="Word counts"
      data-counted={words.length}
      narration={
        <p className={styles.sentence} data-testid="narration">
          {chosen === undefined ? (
            `${text.name} has no words.`
          ) : (
            <>
              <mark translate="no">{chosen.word}</mark> occurs {formatTimes(chosen.count)} in the text.{' '}
              {found && (
                <span>
                  Reducer {reducer} sums the counts from{' '}
                  {formatMapTaskCount(found.splits.filter(({ count }) => count > 0).length)}.
                </span>
              )}
            </>
          )}
        </p>
      }
      sidebar={
        chosen &&
        occurrence && (
          <aside className={styles.sidebar} aria-label={`Details of “${chosen.word}”`} data-aside>
            <WordDetailsPane selection={occurrence} mode={mode} words={counted.words} total={total} share={share} />
          </aside>
        )
      }
      footer={
        occurrence && (
          <LabPageFooter className={styles.strip} aria-label="Input splits">
            <WordOccurrencesBySplitChart selection={occurrence} reducer={reducer} text={text} />
          </LabPageFooter>
        )
      }
    >
      <section className={styles.main}>
        <div className={styles.about} data-aside>
          <p>
            <b>{text.name}</b>, {formatWithSeparators(total)} words, {formatSize(text.source.size)}
          </p>
          {picker}
        </div>
        <div className={styles.tools} data-aside>
          {controls}
          <span className={styles.gap} />
          <div className={styles.mode}>
            <SegmentedControl
              label="Word matching"
              options={MODES}
              value={mode}
              onChange={(to) => onShow({ mode: to, word: chosen?.word })}
            />
          </div>
          <Button onClick={downloadCsv}>
            <Download size={16} />
            CSV
          </Button>
        </div>
        <WordCountList words={rows} all={words} chosen={chosen} onChoose={(to) => onShow({ mode, word: to })} />
      </section>
    </LabPageFrame>
  )
}

const formatTimes = (count: number) =>
  count === 1 ? 'once' : count === 2 ? 'twice' : `${formatWithSeparators(count)} times`
const formatMapTaskCount = (count: number) => (count === 1 ? 'one map task' : `${count} map tasks`)

function formatSize(bytes: number): string {
  if (bytes < 1000) return `${bytes} bytes`
  const [size, unit] = bytes < 1e6 ? [bytes / 1000, 'kB'] : [bytes / 1e6, 'MB']
  return `${size.toLocaleString('en', { maximumFractionDigits: size < 10 ? 1 : 0 })} ${unit}`
}
