import type { ReactNode } from 'react'
import { useEffect, useRef, useState } from 'react'
import { formatWithSeparators } from '../../../../engine/text/plural.ts'
import type { ExperimentResult } from '../../../../experiments/experiment.ts'
import {
  averageStaleReadProbability,
  type QuorumOverlapMatrix,
  worstCaseStaleReadProbability,
} from '../../../../protocols/quorum/combinatorics.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { formatChartNumber } from '../../../../ui/formatChartNumber.ts'
import { Table } from '../../../../ui/table/Table.tsx'
import { startExperimentWorker } from '../../../startExperimentWorker.ts'
import type { QuorumSystemParameters } from './metrics.ts'
import styles from './StaleReadChanceEstimates.module.css'

const SIMULATED_QUORUM_PAIRS = 100_000

/** At most one of the fields is present. None is present before the simulation starts. */
interface StalenessSimulationState {
  /** A fraction from 0 to 1. */
  readonly progress?: number
  readonly summary?: ExperimentResult['summary']
  readonly error?: string
}

const NONE: StalenessSimulationState = {}

/** Simulates random quorum pairs in a worker. The result is discarded when the system's parameters change. */
function useStalenessSimulation({
  n,
  w,
  r,
  lost,
}: QuorumSystemParameters): [StalenessSimulationState, start: () => void] {
  const key = `${n} ${w} ${r} ${lost}`
  const [latest, setLatest] = useState({ key, status: NONE })
  const cancel = useRef<() => void>(() => {})
  // biome-ignore lint/correctness/useExhaustiveDependencies: cancel the estimate when the settings change
  useEffect(() => () => cancel.current(), [key])
  const start = () => {
    cancel.current()
    const setStatus = (status: StalenessSimulationState) => setLatest({ key, status })
    setStatus({ progress: 0 })
    const values = { n, w, r, lost, trials: SIMULATED_QUORUM_PAIRS, seed: 1 }
    cancel.current = startExperimentWorker({ experiment: 'quorum/subsets', points: [values] }, (report) => {
      // Ignore the final progress report, which arrives after the result.
      if (report.kind === 'progress' && report.share < 1) setStatus({ progress: report.share })
      if (report.kind === 'result') setStatus({ summary: report.result.summary })
      if (report.kind === 'failed') setStatus({ error: report.why })
    })
  }
  return [latest.key === key ? latest.status : NONE, start]
}

const PAIRS = formatWithSeparators(SIMULATED_QUORUM_PAIRS)

interface StalenessEstimatesProps {
  system: QuorumSystemParameters
  sets: QuorumOverlapMatrix | undefined
}

/** Compares the chance of a stale read as computed by exact counting, by formula and by simulation. */
export function StaleReadChanceEstimates({ system, sets }: StalenessEstimatesProps) {
  const { n, w, r, lost } = system
  const [simulation, start] = useStalenessSimulation(system)
  const { summary, progress } = simulation
  const isRunning = progress !== undefined
  const pairs = sets === undefined ? 0 : sets.writeSets.length * sets.readSets.length
  const losses = lost === 0 ? 'N − W' : 'N − W + k'
  return (
    <section className={styles.section} aria-label="Chance of a stale read, by formula and by simulation">
      <h2>Chance of a stale read: formula and simulation</h2>
      <Table className={styles.table} alignRight="result">
        {sets && (
          <EstimateRow method="counted" title="Exact count" chance={sets.stale / pairs}>
            {formatWithSeparators(sets.stale)} of {formatWithSeparators(pairs)} quorum pairs are stale
          </EstimateRow>
        )}
        <EstimateRow method="formula" title="Formula" chance={worstCaseStaleReadProbability(n, w, r, lost)}>
          C({losses}, R) / C(N, R) = C({n - w + lost}, {r}) / C({n}, {r})
        </EstimateRow>
        <EstimateRow method="drawn" title="Simulation" chance={summary?.simulated}>
          {PAIRS} random quorum pairs
          {summary && (
            <small>
              95% interval: {formatChartNumber(summary.simulatedLow ?? 0)} to{' '}
              {formatChartNumber(summary.simulatedHigh ?? 0)}
            </small>
          )}
        </EstimateRow>
        <EstimateRow method="stepwise" title="Stepwise" chance={summary?.stepwise}>
          Simulates adding one replica at a time to the read quorum, with {PAIRS} samples per replica
          {summary && <small>95% interval: ± {formatChartNumber(1.96 * (summary.stepwiseError ?? 0))}</small>}
        </EstimateRow>
        {lost > 0 && (
          <EstimateRow method="mean" title="Average" chance={averageStaleReadProbability(n, w, r, lost)}>
            Disks are lost at random, on {lost} of the {n} replicas. The rows above assume the worst case, in which
            every lost disk is in the write quorum.
          </EstimateRow>
        )}
      </Table>
      <div className={styles.actions}>
        <Button disabled={isRunning} onClick={start}>
          Simulate {PAIRS} pairs
        </Button>
        <progress aria-label="Simulation progress" max={1} value={progress ?? 0} data-running={isRunning} />
        <a href={`#/quorum/experiments/subsets/n=${n}&w=${w}&r=${r}&lost=${lost}`}>Open in Experiments</a>
      </div>
      <p className={styles.note} role="status">
        {statusText(simulation)}
      </p>
    </section>
  )
}

function EstimateRow({
  method,
  title,
  chance,
  children,
}: {
  method: string
  title: string
  chance?: number
  children: ReactNode
}) {
  return (
    <tr data-way={method}>
      <th scope="row">{title}</th>
      <td>{children}</td>
      <td>{chance === undefined ? '–' : formatChartNumber(chance)}</td>
    </tr>
  )
}

function statusText({ summary, error }: StalenessSimulationState): string {
  if (error !== undefined) return `The simulation failed: ${error}.`
  if (summary === undefined) return ''
  const { simulated = 0, simulatedLow = 0, simulatedHigh = 0, probability = 0 } = summary
  const isIn = probability >= simulatedLow && probability <= simulatedHigh
  return `The simulation gives ${formatChartNumber(simulated)}. The formula’s result is ${isIn ? 'within' : 'outside'} the simulation’s 95% confidence interval.`
}
