import { useEffect, useMemo, useState } from 'react'
import { computeQuorumOverlapMatrix } from '../../../protocols/quorum/subsets.ts'
import { useNotices } from '../../../store/notices.ts'
import { useUrlState } from '../../../ui/useAddressState.ts'
import type { PageProps } from '../../lab.ts'
import { ChoiceTable } from './ChoiceTable.tsx'
import { type Choice, formatChoice, readChoice, SIZES, withSizes } from './choice.ts'
import styles from './ExplorePage.module.css'
import { chanceText, figureOf, type System } from './figures.ts'
import type { Cell } from './grid.ts'
import { Matrix } from './Matrix.tsx'
import { leastOverlap, pairOf, pairText, systemText } from './pair.ts'
import { SetsFigure } from './SetsFigure.tsx'
import { Settings } from './Settings.tsx'
import { Staleness } from './Staleness.tsx'
import { stepThroughLink } from './stepThrough.ts'
import { Why } from './Why.tsx'

const readOf = (rest: string) => readChoice(rest).settings

/** A page with sliders for N, W and R that shows the resulting overlap, staleness and availability. */
export function ExplorePage({ urlState, saveUrlState }: PageProps) {
  const [choice, change] = useUrlState<Choice>(urlState, saveUrlState, readOf, formatChoice)
  useEffect(() => {
    const { faults } = readChoice(urlState)
    if (faults.length === 0) return
    useNotices
      .getState()
      .show({ kind: 'error', clearsOnNavigation: true, title: 'This link has invalid settings', lines: faults })
  }, [urlState])
  const set = (sizes: Partial<System>) => change((old) => withSizes(old, sizes))
  const { n, w, r, lost } = choice
  const staleShare = chanceText(figureOf('stale').of(choice))
  const overlap = w + r - n
  const table = figureOf(choice.figure)
  const sets = useMemo(
    () => (n <= SIZES.listed ? computeQuorumOverlapMatrix(n, w, r, lost) : undefined),
    [n, w, r, lost],
  )
  return (
    <div className={styles.page} data-projected>
      <div className={styles.setup} data-aside>
        <h1>Explore N, W and R</h1>
        <Settings choice={choice} onChange={(next) => change(() => next)} />
      </div>
      <div className={styles.result} data-choice={formatChoice(choice)}>
        <p className={styles.voice} aria-live="polite">
          {systemText(choice, staleShare)}
        </p>
        <section aria-label="Overlap">
          <header className={styles.head}>
            <h2>
              Minimum overlap: W + R − N = {signed(overlap)}
              {lost > 0 && `; after data loss: W + R − N − k = ${signed(overlap - lost)}`}
            </h2>
            <span>Worst case</span>
          </header>
          <SetsFigure n={n} pair={leastOverlap(choice)} label="The quorums with the smallest overlap" />
        </section>
        <div className={styles.columns}>
          <div className={styles.column}>
            <section aria-label="W and R">
              <header className={styles.head}>
                <h2>{table.name} for each W and R</h2>
              </header>
              <ChoiceTable choice={choice} onChoose={set} />
              <p className={styles.note} data-aside>
                {table.meaning}
              </p>
            </section>
            <Staleness system={choice} sets={sets} />
          </div>
          <div className={styles.column} data-aside>
            <Pairs key={`${n} ${w} ${r}`} choice={choice} sets={sets} />
          </div>
        </div>
        <Why onTry={set} />
      </div>
    </div>
  )
}

const signed = (value: number) => (value < 0 ? `−${-value}` : String(value))

/** Shows all quorum pairs, the selected pair on the replicas, and a link to step through that pair. */
function Pairs({ choice, sets }: { choice: Choice; sets: ReturnType<typeof computeQuorumOverlapMatrix> | undefined }) {
  const { n, lost } = choice
  // Start with the smallest overlap: the first write quorum and the last read quorum.
  const [at, setAt] = useState<Cell>({ row: 0, column: (sets?.readSets.length ?? 1) - 1 })
  const pair = sets ? pairOf(sets.writeSets[at.row] ?? 0, sets.readSets[at.column] ?? 0, lost) : leastOverlap(choice)
  const link = useMemo(() => stepThroughLink(n, pair), [n, pair])
  const pairs = sets && sets.writeSets.length * sets.readSets.length
  return (
    <section aria-label="Pairs of quorums">
      <header className={styles.head}>
        <h2>All pairs of quorums</h2>
        {sets && (
          <span>
            <b className={styles.key} data-stale="true" /> Stale: {sets.stale.toLocaleString('en')} of{' '}
            {pairs?.toLocaleString('en')}
          </span>
        )}
      </header>
      {sets ? (
        <>
          <SetsFigure n={n} pair={pair} label="The selected pair" />
          <p className={styles.pair} data-pair>
            {pairText(pair)}
          </p>
          <Matrix n={n} lost={lost} sets={sets} at={at} onChoose={setAt} />
          <p className={styles.note}>
            Each row is a write quorum, and each column is a read quorum. A cell shows how many replicas belong to both
            quorums and have the new value. A cell with ✕ means a stale read.
          </p>
        </>
      ) : (
        <p className={styles.note}>
          The pairs are listed only up to N = {SIZES.listed}. For larger N, use the formula.
        </p>
      )}
      {link ? (
        <a className={styles.step} href={link}>
          Step through a write and a read with these quorums
        </a>
      ) : (
        <p className={styles.note}>Step-by-step runs are limited to 50 replicas.</p>
      )}
    </section>
  )
}
