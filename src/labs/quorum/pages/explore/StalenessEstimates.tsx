import { useEffect, useRef, useState } from 'react'
import type { ExperimentResult } from '../../../../experiments/experiment.ts'
import {
  meanQuorumMissProbability,
  type QuorumOverlapMatrix,
  worstQuorumMissProbability,
} from '../../../../protocols/quorum/combinatorics.ts'
import { formatChartNumber } from '../../../../ui/chart/chartModel.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { startExperimentWorker } from '../../../startExperimentWorker.ts'
import type { QuorumSystemParameters } from './metrics.ts'
import styles from './StalenessEstimates.module.css'

const SIMULATED_QUORUM_PAIRS = 100_000

type StalenessSimulationState =
  | { readonly state: 'none' }
  /** `share` is the progress, from 0 to 1. */
  | { readonly state: 'running'; readonly share: number }
  | { readonly state: 'done'; readonly summary: ExperimentResult['summary'] }
  | { readonly state: 'failed'; readonly why: string }

const NONE: StalenessSimulationState = { state: 'none' }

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
    setStatus({ state: 'running', share: 0 })
    const values = { n, w, r, lost, trials: SIMULATED_QUORUM_PAIRS, seed: 1 }
    cancel.current = startExperimentWorker({ experiment: 'quorum/subsets', points: [values] }, (report) => {
      if (report.kind === 'progress') {
        // Ignore the final progress report, which arrives after the result.
        if (report.share < 1) setStatus({ state: 'running', share: report.share })
      } else if (report.kind === 'result') setStatus({ state: 'done', summary: report.result.summary })
      else if (report.kind === 'failed') setStatus({ state: 'failed', why: report.why })
    })
  }
  return [latest.key === key ? latest.status : NONE, start]
}

const PAIRS = SIMULATED_QUORUM_PAIRS.toLocaleString('en')

interface StalenessEstimatesProps {
  system: QuorumSystemParameters
  sets: QuorumOverlapMatrix | undefined
}

/** Compares the chance of a stale read as computed by exact counting, by formula and by simulation. */
export function StalenessEstimates({ system, sets }: StalenessEstimatesProps) {
  const { n, w, r, lost } = system
  const [simulation, start] = useStalenessSimulation(system)
  const summary = simulation.state === 'done' ? simulation.summary : undefined
  const pairs = sets === undefined ? 0 : sets.writeSets.length * sets.readSets.length
  const losses = lost === 0 ? 'N − W' : 'N − W + k'
  return (
    <section data-aside className={styles.section} aria-label="Chance of a stale read, by formula and by simulation">
      <h2>Chance of a stale read: formula and simulation</h2>
      <table className={styles.table}>
        <tbody>
          {sets && (
            <tr data-way="counted">
              <th scope="row">Exact count</th>
              <td>
                {sets.stale.toLocaleString('en')} of {pairs.toLocaleString('en')} quorum pairs are stale
              </td>
              <td>{formatChartNumber(sets.stale / pairs)}</td>
            </tr>
          )}
          <tr data-way="formula">
            <th scope="row">Formula</th>
            <td>
              C({losses}, R) / C(N, R) = C({n - w + lost}, {r}) / C({n}, {r})
            </td>
            <td>{formatChartNumber(worstQuorumMissProbability(n, w, r, lost))}</td>
          </tr>
          <tr data-way="drawn">
            <th scope="row">Simulation</th>
            <td>
              {PAIRS} random quorum pairs
              {summary && (
                <small>
                  95% interval: {formatChartNumber(summary.simulatedLow ?? 0)} to{' '}
                  {formatChartNumber(summary.simulatedHigh ?? 0)}
                </small>
              )}
            </td>
            <td>{summary ? formatChartNumber(summary.simulated ?? 0) : '–'}</td>
          </tr>
          <tr data-way="stepwise">
            <th scope="row">Stepwise</th>
            <td>
              Simulates adding one replica at a time to the read quorum, with {PAIRS} samples per replica
              {summary && <small>95% interval: ± {formatChartNumber(1.96 * (summary.stepwiseError ?? 0))}</small>}
            </td>
            <td>{summary ? formatChartNumber(summary.stepwise ?? 0) : '–'}</td>
          </tr>
          {lost > 0 && (
            <tr data-way="mean">
              <th scope="row">Average</th>
              <td>
                Disks are lost at random, on {lost} of the {n} replicas. The rows above assume the worst case, in which
                every lost disk is in the write quorum.
              </td>
              <td>{formatChartNumber(meanQuorumMissProbability(n, w, r, lost))}</td>
            </tr>
          )}
        </tbody>
      </table>
      <div className={styles.actions}>
        <Button disabled={simulation.state === 'running'} onClick={start}>
          Simulate {PAIRS} pairs
        </Button>
        <progress
          aria-label="Simulation progress"
          max={1}
          value={simulation.state === 'running' ? simulation.share : 0}
          data-running={simulation.state === 'running'}
        />
        <a href={`#/quorum/experiments/subsets/n=${n}&w=${w}&r=${r}&lost=${lost}`}>Open in Experiments</a>
      </div>
      <p className={styles.note} role="status">
        {statusText(simulation)}
      </p>
    </section>
  )
}

function statusText(simulation: StalenessSimulationState): string {
  if (simulation.state === 'failed') return `The simulation failed: ${simulation.why}.`
  if (simulation.state !== 'done') return ''
  const { simulated = 0, simulatedLow = 0, simulatedHigh = 0, probability = 0 } = simulation.summary
  const isIn = probability >= simulatedLow && probability <= simulatedHigh
  return `The simulation gives ${formatChartNumber(simulated)}. The formula’s result is ${isIn ? 'within' : 'outside'} the simulation’s 95% confidence interval.`
}
