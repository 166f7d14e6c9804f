import { useMemo, useState } from 'react'
import { formatWithSeparators } from '../../../../engine/text/plural.ts'
import type { QuorumOverlapMatrix } from '../../../../protocols/quorum/combinatorics.ts'
import { computeQuorumOverlapMatrix } from '../../../../protocols/quorum/combinatorics.ts'
import { LabPageFrame } from '../../../../ui/page/LabPageFrame.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import type { LabPageProps } from '../../../lab.ts'
import { QuorumPairFigure } from '../../components/QuorumPairFigure.tsx'
import { DiskLossAndPartitionExplanations } from './DiskLossAndPartitionExplanations.tsx'
import { QuorumCalculatorControls } from './ExploreControls.tsx'
import {
  QUORUM_CALCULATOR_N_LIMITS,
  type QuorumCalculatorSettings,
  quorumCalculatorUrlCodec,
  withQuorumParameters,
} from './exploreSettings.ts'
import type { GridCellPosition } from './gridNavigation.ts'
import { QuorumMetricTable } from './MetricTable.tsx'
import { formatPreciseProbability, type QuorumSystemParameters, quorumMetricById } from './metrics.ts'
import { scenarioUrlForQuorumPair } from './pairScenario.ts'
import styles from './QuorumCalculatorPage.module.css'
import matrixStyles from './QuorumPairMatrix.module.css'
import { QuorumPairMatrix } from './QuorumPairMatrix.tsx'
import {
  describeOverlapGuarantee,
  describeQuorumPair,
  formatReplicaNamesByIndex,
  quorumPairFromBitmasks,
  quorumPairWithLeastOverlap,
  type WriteAndReadQuorumPair,
} from './quorumPair.ts'
import { StaleReadChanceEstimates } from './StaleReadChanceEstimates.tsx'

const INVALID_URL_NOTICE = { title: 'This link has invalid settings' }

/** A page with sliders for N, W and R that shows the resulting overlap, staleness and availability. */
export function QuorumCalculatorPage(props: LabPageProps) {
  const [settings, change] = usePageState(props, quorumCalculatorUrlCodec, INVALID_URL_NOTICE)
  const set = (sizes: Partial<QuorumSystemParameters>) => change((old) => withQuorumParameters(old, sizes))
  const { n, w, r, lost } = settings
  const staleChance = formatPreciseProbability(quorumMetricById('stale').of(settings))
  const overlap = w + r - n
  const table = quorumMetricById(settings.figure)
  const sets = useMemo(
    () => (n <= QUORUM_CALCULATOR_N_LIMITS.listed ? computeQuorumOverlapMatrix(n, w, r, lost) : undefined),
    [n, w, r, lost],
  )
  return (
    <LabPageFrame
      title="Explore N, W and R"
      narration={<p aria-live="polite">{describeOverlapGuarantee(settings, staleChance)}</p>}
      settings={
        <div data-aside>
          <QuorumCalculatorControls settings={settings} onChange={change} />
        </div>
      }
      data-choice={quorumCalculatorUrlCodec.format(settings)}
    >
      <div className={styles.result}>
        <section aria-label="Overlap">
          <header className={styles.head}>
            <h2>
              Minimum overlap: W + R − N = {formatSigned(overlap)}
              {lost > 0 && `; after data loss: W + R − N − k = ${formatSigned(overlap - lost)}`}
            </h2>
            <span>Worst case</span>
          </header>
          <DescribedPairFigure
            n={n}
            pair={quorumPairWithLeastOverlap(settings)}
            label="The quorums with the smallest overlap"
          />
        </section>
        <div className={styles.columns}>
          <div className={styles.column}>
            <section aria-label="W and R">
              <header className={styles.head}>
                <h2>{table.name} for each W and R</h2>
              </header>
              <QuorumMetricTable settings={settings} onChoose={set} />
              <p className={styles.note} data-aside>
                {table.meaning}
              </p>
            </section>
            <StaleReadChanceEstimates system={settings} sets={sets} />
          </div>
          <div className={styles.column} data-aside>
            <QuorumPairs key={`${n} ${w} ${r}`} settings={settings} sets={sets} />
          </div>
        </div>
      </div>
      <DiskLossAndPartitionExplanations onTry={set} />
    </LabPageFrame>
  )
}

const formatSigned = (value: number) => (value < 0 ? `−${-value}` : String(value))

interface QuorumPairsProps {
  settings: QuorumCalculatorSettings
  sets: QuorumOverlapMatrix | undefined
}

/** Shows all quorum pairs, the selected pair on the replicas, and a link to step through that pair. */
function QuorumPairs({ settings, sets }: QuorumPairsProps) {
  const { n, lost } = settings
  // Start with the smallest overlap: the first write quorum and the last read quorum.
  const [at, setAt] = useState<GridCellPosition>({ row: 0, column: (sets?.readSets.length ?? 1) - 1 })
  const pair = sets
    ? quorumPairFromBitmasks(sets.writeSets[at.row] ?? 0, sets.readSets[at.column] ?? 0, lost)
    : quorumPairWithLeastOverlap(settings)
  const link = useMemo(() => scenarioUrlForQuorumPair(n, pair), [n, pair])

  return (
    <section aria-label="Pairs of quorums">
      <header className={styles.head}>
        <h2>All pairs of quorums</h2>
        {sets && (
          <span>
            <b className={`${styles.key} ${matrixStyles.stale}`} data-stale="true" /> Stale:{' '}
            {formatWithSeparators(sets.stale)} of {formatWithSeparators(sets.writeSets.length * sets.readSets.length)}
          </span>
        )}
      </header>
      {sets ? (
        <>
          <DescribedPairFigure n={n} pair={pair} label="The selected pair" />
          <p className={styles.pair} data-pair>
            {describeQuorumPair(pair)}
          </p>
          <QuorumPairMatrix n={n} pair={pair} sets={sets} at={at} onChoose={setAt} />
          <p className={styles.note}>
            Each row is a write quorum, and each column is a read quorum. A cell shows how many replicas belong to both
            quorums and have the new value. A cell with ✕ means a stale read.
          </p>
        </>
      ) : (
        <p className={styles.note}>
          The pairs are listed only up to N = {QUORUM_CALCULATOR_N_LIMITS.listed}. For larger N, use the formula.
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

function DescribedPairFigure({ n, pair, label }: { n: number; pair: WriteAndReadQuorumPair; label: string }) {
  const description = `${label}: write quorum ${formatReplicaNamesByIndex(pair.write)}; read quorum ${formatReplicaNamesByIndex(pair.read)}. ${describeQuorumPair(pair)}`
  return <QuorumPairFigure n={n} pair={pair} description={description} />
}
