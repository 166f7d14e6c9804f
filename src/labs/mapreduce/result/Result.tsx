import { Download, Search } from 'lucide-react'
import { type ReactNode, useMemo, useState } from 'react'
import { reducerForKey } from '../../../protocols/mapreduce/partition.ts'
import { encodeUtf8 } from '../../../protocols/mapreduce/text.ts'
import { Button } from '../../../ui/Button.tsx'
import { downloadFile } from '../../../ui/download.ts'
import { SegmentedControl } from '../../../ui/Segments.tsx'
import styles from './Result.module.css'
import { SplitStrip } from './SplitStrip.tsx'
import { stepLines } from './stepThrough.ts'
import { type CountedWord, csvOf, having, inOrder, type WordMode } from './tally.ts'
import { type CountedText, useFound } from './useCounting.ts'
import { WordList } from './WordList.tsx'
import { WordPane } from './WordPane.tsx'

const MODES = { asTheyStand: 'Exact words', plain: 'Ignore case and punctuation' } as const
const ORDERS = { count: 'By count', alphabet: 'A to Z' } as const

/** Lists all words of a text and shows where the selected word occurs. */
export function Result({
  counted,
  mode,
  word,
  picker,
  onShow,
}: {
  counted: CountedText
  mode: WordMode
  /** The selected word. If undefined, the most frequent word is selected. */
  word: string | undefined
  /** The control for choosing another text. */
  picker: ReactNode
  onShow(change: { mode?: WordMode; word?: string }): void
}) {
  const { text } = counted
  const words = counted.words[mode]
  const total = useMemo(() => words.reduce((sum, { count }) => sum + count, 0), [words])
  const [search, setSearch] = useState('')
  const [order, setOrder] = useState<keyof typeof ORDERS>('count')
  const ordered = useMemo(() => inOrder(words, order), [words, order])
  const rows = useMemo(() => having(ordered, search), [ordered, search])
  const chosen = useMemo(
    () => words.find((one) => one.word === word) ?? words.find((one) => one.word === word?.toLowerCase()) ?? words[0],
    [words, word],
  )
  const { found, share } = useFound(counted, chosen?.word, mode)
  const [looked, setLooked] = useState<{ of: CountedWord; split: number; hit: number }>()
  const most = found?.splits.reduce((best, { count }, i, all) => (count > (all[best]?.count ?? 0) ? i : best), 0) ?? 0
  const { split, hit } = looked !== undefined && looked.of === chosen ? looked : { split: most, hit: 0 }
  const look = (place: { split: number; hit: number }) => chosen && setLooked({ of: chosen, ...place })
  const { job } = text
  const reducer = chosen === undefined ? 0 : reducerForKey(encodeUtf8(chosen.word), job.partitioner, job.reducers)
  const size = text.source.size
  return (
    <div className={styles.page} data-counted={words.length} data-projected>
      <section className={styles.main}>
        <h1>
          {chosen === undefined ? (
            `${text.name} has no words.`
          ) : (
            <>
              <mark>{chosen.word}</mark> occurs {timesOf(chosen.count)} in the text.{' '}
              {found && (
                <span>
                  Reducer {reducer} sums the counts from {mapsOf(found.splits.filter(({ count }) => count > 0).length)}.
                </span>
              )}
            </>
          )}
        </h1>
        <div className={styles.about} data-aside>
          <p>
            <b>{text.name}</b>, {total.toLocaleString('en')} words, {sizeOf(size)}, read as {text.encoding}
            {text.note && <span> The file {text.note}.</span>}
          </p>
          {picker}
        </div>
        <div className={styles.tools} data-aside>
          <label className={styles.search}>
            <Search size={16} aria-hidden="true" />
            <input
              type="search"
              value={search}
              placeholder={`Search ${words.length.toLocaleString('en')} words`}
              aria-label="Search the words"
              onChange={({ target }) => setSearch(target.value)}
            />
          </label>
          <SegmentedControl label="Sort order" options={ORDERS} value={order} onChange={(to) => setOrder(to)} />
          <span className={styles.gap} />
          <div className={styles.mode}>
            <SegmentedControl
              label="Word matching"
              options={MODES}
              value={mode}
              onChange={(to) => onShow({ mode: to, word: chosen?.word })}
            />
          </div>
          <Button
            onClick={() =>
              downloadFile(
                `${text.name.replace(/\.\w+$/, '')}-words.csv`,
                'text/csv',
                csvOf(
                  ['word', 'count'],
                  rows.map(({ word, count }) => [word, count]),
                ),
              )
            }
          >
            <Download size={16} aria-hidden="true" />
            CSV
          </Button>
        </div>
        <WordList words={rows} all={words} chosen={chosen} onChoose={(to) => onShow({ mode, word: to })} />
      </section>
      {chosen && (
        <>
          <aside className={styles.rail} aria-label={`Details of “${chosen.word}”`} data-aside>
            <WordPane
              word={chosen}
              mode={mode}
              words={counted.words}
              total={total}
              found={found}
              share={share}
              split={split}
              hit={hit}
              onHit={(to) => look({ split, hit: to })}
              onStep={(lines) => stepLines(`Lines with “${chosen.word}”`, lines.join('\n'), mode)}
            />
          </aside>
          <section className={styles.strip} aria-label="Input splits">
            <SplitStrip
              word={chosen.word}
              count={chosen.count}
              reducer={reducer}
              splits={text.splits}
              found={found}
              size={size}
              split={split}
              hit={hit}
              onSplit={(to) => look({ split: to, hit: 0 })}
              onHit={(to) => look({ split, hit: to })}
            />
          </section>
        </>
      )}
    </div>
  )
}

const timesOf = (count: number) =>
  count === 1 ? 'once' : count === 2 ? 'twice' : `${count.toLocaleString('en')} times`
const mapsOf = (count: number) => (count === 1 ? 'one map task' : `${count} map tasks`)

function sizeOf(bytes: number): string {
  if (bytes < 1000) return `${bytes} bytes`
  const [size, unit] = bytes < 1e6 ? [bytes / 1000, 'kB'] : [bytes / 1e6, 'MB']
  return `${size.toLocaleString('en', { maximumFractionDigits: size < 10 ? 1 : 0 })} ${unit}`
}
