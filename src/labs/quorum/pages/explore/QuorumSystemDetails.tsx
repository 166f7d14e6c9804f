import { useMemo, useState } from 'react'
import { formatWithSeparators } from '../../../../engine/text/plural.ts'
import {
  describeQuorumPair,
  formatReplicaNamesByIndex,
  quorumPairFromBitmasks,
} from '../../../../experiments/quorum/quorumPair.ts'
import { computeQuorumOverlapMatrix, type QuorumOverlapMatrix } from '../../../../protocols/quorum/combinatorics.ts'
import { QuorumPairFigure } from '../../components/QuorumPairFigure.tsx'
import { DiskLossAndPartitionExplanations } from './DiskLossAndPartitionExplanations.tsx'
import { QuorumCalculatorControls } from './ExploreControls.tsx'
import { QUORUM_CALCULATOR_N_LIMITS, type QuorumCalculatorSettings } from './exploreSettings.ts'
import type { GridCellPosition } from './gridNavigation.ts'
import { scenarioUrlForQuorumPair } from './pairScenario.ts'
import matrixStyles from './QuorumPairMatrix.module.css'
import { QuorumPairMatrix } from './QuorumPairMatrix.tsx'
import styles from './QuorumSystemDetails.module.css'
import { StaleReadChanceEstimates } from './StaleReadChanceEstimates.tsx'

interface QuorumSystemDetailsProps {
  settings: QuorumCalculatorSettings
  onChange(change: Partial<QuorumCalculatorSettings>): void
}

/** Lost disks, availability and the other metrics, and every pair of a write quorum and a read quorum. */
export function QuorumSystemDetails({ settings, onChange }: QuorumSystemDetailsProps) {
  const { n, w, r, lost } = settings
  const sets = useMemo(
    () => (n <= QUORUM_CALCULATOR_N_LIMITS.listed ? computeQuorumOverlapMatrix(n, w, r, lost) : undefined),
    [n, w, r, lost],
  )
  return (
    <div className={styles.details}>
      <QuorumCalculatorControls settings={settings} onChange={onChange} />
      {sets ? (
        <QuorumPairs key={`${n} ${w} ${r}`} settings={settings} sets={sets} />
      ) : (
        <p className={styles.note}>
          The quorum pairs are listed only up to N = {QUORUM_CALCULATOR_N_LIMITS.listed}. For larger N, use the formula.
        </p>
      )}
      <StaleReadChanceEstimates system={settings} sets={sets} />
      <DiskLossAndPartitionExplanations onTry={onChange} />
    </div>
  )
}

interface QuorumPairsProps {
  settings: QuorumCalculatorSettings
  sets: QuorumOverlapMatrix
}

/** Shows all quorum pairs, the selected pair on the replicas, and a link to step through that pair. */
function QuorumPairs({ settings, sets }: QuorumPairsProps) {
  const { n, lost } = settings
  // Start with the smallest overlap: the first write quorum and the last read quorum.
  const [at, setAt] = useState<GridCellPosition>({ row: 0, column: sets.readSets.length - 1 })
  const pair = quorumPairFromBitmasks(sets.writeSets[at.row] ?? 0, sets.readSets[at.column] ?? 0, lost)
  const link = useMemo(() => scenarioUrlForQuorumPair(n, pair), [n, pair])

  return (
    <section aria-label="Pairs of quorums">
      <header className={styles.head}>
        <h2>All pairs of quorums</h2>
        <span>
          <b className={`${styles.key} ${matrixStyles.stale}`} data-stale="true" /> Stale:{' '}
          {formatWithSeparators(sets.stale)} of {formatWithSeparators(sets.writeSets.length * sets.readSets.length)}
        </span>
      </header>
      <QuorumPairFigure
        n={n}
        pair={pair}
        description={`The selected pair: write quorum ${formatReplicaNamesByIndex(pair.write)}; read quorum ${formatReplicaNamesByIndex(pair.read)}.`}
      />
      <p className={styles.pair} data-pair>
        {describeQuorumPair(pair)}
      </p>
      <QuorumPairMatrix n={n} pair={pair} sets={sets} at={at} onChoose={setAt} />
      <p className={styles.note}>
        Each row is a write quorum, and each column is a read quorum. A cell shows how many replicas belong to both
        quorums and have the new value. A cell with ✕ means a stale read.
      </p>
      <a className={styles.step} href={link}>
        Step through a write and a read with these quorums
      </a>
    </section>
  )
}
