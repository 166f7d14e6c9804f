import {
  meanMissProbability,
  type QuorumOverlapMatrix,
  worstMissProbability,
} from '../../../../protocols/quorum/combinatorics.ts'
import { formatChartNumber } from '../../../../ui/chart/chartModel.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import type { QuorumSystemParameters } from './metrics.ts'
import styles from './StalenessEstimates.module.css'
import {
  SIMULATED_QUORUM_PAIRS,
  type StalenessSimulationState,
  useStalenessSimulation,
} from './useStalenessSimulation.ts'

const PAIRS = SIMULATED_QUORUM_PAIRS.toLocaleString('en')

/** Compares the chance of a stale read as computed by exact counting, by formula and by simulation. */
export function StalenessEstimates({
  system,
  sets,
}: {
  system: QuorumSystemParameters
  sets: QuorumOverlapMatrix | undefined
}) {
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
            <td>{formatChartNumber(worstMissProbability(n, w, r, lost))}</td>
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
              <td>{formatChartNumber(meanMissProbability(n, w, r, lost))}</td>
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
