import type { Experiment } from '../../../experiments/experiment.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { formatExperimentRunTitle, MAX_COMPARED_RUNS } from '../model/charts.ts'
import { type ExperimentRunEntry, experimentRunKey, useExperimentRuns } from '../model/experimentRunsStore.ts'
import { formatDifferingRunParameters } from '../model/text.ts'
import styles from './ExperimentRunList.module.css'

export interface ExperimentResultsProps {
  experiment: Experiment
  entries: readonly ExperimentRunEntry[]
  shown: ExperimentRunEntry
  /** The runs that are drawn behind the shown run. */
  compared: readonly ExperimentRunEntry[]
}

/** Lists the runs since the page was loaded. The user picks which run is shown and which runs are compared with it. */
export function ExperimentRunList({ experiment, entries, shown, compared }: ExperimentResultsProps) {
  const { show, compare, clear } = useExperimentRuns.getState()
  return (
    <section className={styles.runs} aria-label="Results">
      <ul>
        {entries.toReversed().map((entry) => {
          const isShown = entry === shown
          const isCompared = compared.includes(entry)
          return (
            <li key={experimentRunKey(entry)}>
              <button type="button" className={styles.entry} aria-pressed={isShown} onClick={() => show(entry)}>
                <b>{formatExperimentRunTitle(entry)}</b> {sweepTitle(experiment, entry)}
                {formatDifferingRunParameters(experiment, entry, entries)}
              </button>
              <label className={styles.compare}>
                <input
                  type="checkbox"
                  checked={isCompared}
                  disabled={
                    isShown || entry.sweep !== shown.sweep || (!isCompared && compared.length >= MAX_COMPARED_RUNS)
                  }
                  aria-label={`Compare with ${formatExperimentRunTitle(entry)}`}
                  onChange={(event) => compare(entry, event.target.checked)}
                />
                Compare
              </label>
            </li>
          )
        })}
      </ul>
      <Button weight="quiet" onClick={() => clear(experiment.name)}>
        Clear results
      </Button>
    </section>
  )
}

/** Names the sweep of a run, unless the experiment has only one sweep. */
function sweepTitle({ sweeps = [] }: Experiment, { sweep }: ExperimentRunEntry): string {
  return sweep === undefined || sweeps.length < 2 ? '' : `${sweeps[sweep]?.title}: `
}
