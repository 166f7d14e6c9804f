import type { Experiment } from '../../experiments/experiment.ts'
import { Button } from '../../ui/Button.tsx'
import { MOST_COMPARED, titleOf } from './pictures.ts'
import styles from './RunList.module.css'
import { type Entry, keyOf, useRuns } from './runs.ts'
import { entryWords } from './words.ts'

/** Lists the runs since the page was loaded. The user picks which run is shown and which runs are compared with it. */
export function RunList({
  experiment,
  entries,
  shown,
  compared,
}: {
  experiment: Experiment
  entries: readonly Entry[]
  shown: Entry
  /** The runs that are drawn behind the shown run. */
  compared: readonly Entry[]
}) {
  const { show, compare, clear } = useRuns.getState()
  return (
    <section className={styles.runs} aria-label="Results">
      <ul>
        {entries.toReversed().map((entry) => {
          const isShown = entry === shown
          const isCompared = compared.includes(entry)
          return (
            <li key={keyOf(entry)}>
              <button type="button" className={styles.entry} aria-pressed={isShown} onClick={() => show(entry)}>
                <b>{titleOf(entry)}</b> {sweepTitle(experiment, entry)}
                {entryWords(experiment, entry, entries)}
              </button>
              <label className={styles.compare}>
                <input
                  type="checkbox"
                  checked={isCompared}
                  disabled={isShown || entry.sweep !== shown.sweep || (!isCompared && compared.length >= MOST_COMPARED)}
                  aria-label={`Compare with ${titleOf(entry)}`}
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

function sweepTitle({ sweeps = [] }: Experiment, { sweep }: Entry): string {
  const title = sweep === undefined ? undefined : sweeps[sweep]?.title
  return title === undefined || sweeps.length < 2 ? '' : `${title}: `
}
