import { useEffect, useMemo, useRef, useState } from 'react'
import type { Experiment, ParameterValue } from '../../experiments/experiment.ts'
import { defaultParameterValues, validateCliParameters } from '../../experiments/values.ts'
import { useNotices } from '../../store/notices.ts'
import { useMediaQuery } from '../../ui/timeline/useMedia.ts'
import type { PageProps } from '../lab.ts'
import { addressOf, askedBy, isStandard, slugOf } from './address.ts'
import styles from './ExperimentsPage.module.css'
import { Outcome } from './Outcome.tsx'
import { ParameterForm } from './ParameterForm.tsx'
import { Progress } from './Progress.tsx'
import { MOST_COMPARED } from './pictures.ts'
import { RunList } from './RunList.tsx'
import { keyOf, shownEntry, useRuns } from './runs.ts'

/** The delay between an edit and the URL update. Browsers refuse to update the URL on every keystroke. */
const WRITE_AFTER_ms = 300

/** The breakpoint from SetupPage.module.css, below which the result appears under the form. */
const NARROW = '(max-width: 899px)'

/** The selected experiment, its values as they were typed, and the URL state that they came from. */
interface Setup {
  readonly rest: string
  readonly experiment: Experiment
  readonly drafts: Readonly<Record<string, ParameterValue>>
}

/** Shows the list of experiments and the parameter form beside the results of the selected experiment. */
export function Workbench({
  experiments,
  urlState,
  saveUrlState,
}: {
  experiments: readonly Experiment[]
} & Pick<PageProps, 'urlState' | 'saveUrlState'>) {
  const [setup, change] = useSetup(experiments, urlState, saveUrlState)
  const { experiment, drafts } = setup
  const busy = useRuns(({ work }) => work?.state === 'running' && !work.isAutomatic)
  const start = useRuns((runs) => runs.start)
  // Cancel the running job when the user leaves the page. The results are kept for when the user returns.
  useEffect(() => useRuns.getState().cancel, [])
  const isUnchanged = isStandard(experiment, drafts)
  // Run automatically with the default values, which takes seconds, so that the page is not empty. Other values, such
  // as those from a link, wait for the Run button.
  useEffect(() => {
    if (isUnchanged) useRuns.getState().autoStart(experiment)
  }, [experiment, isUnchanged])
  const narrow = useMediaQuery(NARROW)
  const result = useRef<HTMLDivElement>(null)
  const run = (sweep?: number) => {
    const checked = validateCliParameters(experiment, drafts)
    if (!('values' in checked)) return
    start(experiment, checked.values, sweep)
    // On a narrow screen, the result is below the form and out of view.
    if (narrow) result.current?.scrollIntoView({ block: 'start' })
  }
  return (
    <div className={styles.workbench} data-projected>
      <div className={styles.setup}>
        <nav aria-label="Experiments" data-aside>
          <ul className={styles.list}>
            {experiments.map((one) => (
              <li key={one.name}>
                <button
                  type="button"
                  aria-current={one === experiment ? 'true' : undefined}
                  title={one.summary}
                  onClick={() => one !== experiment && change(one, defaultParameterValues(one))}
                >
                  {one.title}
                </button>
              </li>
            ))}
          </ul>
        </nav>
        <ParameterForm
          key={experiment.name}
          experiment={experiment}
          drafts={drafts}
          busy={busy}
          onChange={(next) => change(experiment, next)}
          onRun={run}
        />
      </div>
      <div ref={result} className={styles.result} data-experiment={slugOf(experiment)}>
        <header>
          <h1 data-aside>{experiment.title}</h1>
          <p>{experiment.summary}</p>
        </header>
        <Progress />
        <Results experiment={experiment} />
      </div>
    </div>
  )
}

/** Shows the results of an experiment, or a hint on how to run it. */
function Results({ experiment }: { experiment: Experiment }) {
  const all = useRuns((runs) => runs.entries)
  const chosen = useRuns((runs) => runs.shown)
  const keys = useRuns((runs) => runs.compared)
  const shown = shownEntry({ entries: all, shown: chosen }, experiment.name)
  const entries = useMemo(() => all.filter((one) => one.experiment === experiment.name), [all, experiment])
  const compared = useMemo(
    () =>
      entries
        .filter((one) => one !== shown && one.sweep === shown?.sweep && keys.includes(keyOf(one)))
        .slice(-MOST_COMPARED),
    [entries, shown, keys],
  )
  if (shown === undefined) {
    return (
      <p className={styles.hint}>
        Set the parameters, then press Run. The same parameters always give the same result.
      </p>
    )
  }
  return (
    <Outcome key={experiment.name} experiment={experiment} shown={shown} compared={compared}>
      <RunList experiment={experiment} entries={entries} shown={shown} compared={compared} />
    </Outcome>
  )
}

/** Holds the selected experiment and its values, synchronized with the URL in both directions. */
function useSetup(experiments: readonly Experiment[], rest: string, keep: (rest: string) => void) {
  const [setup, setSetup] = useState<Setup>(() => setupOf(rest, experiments))
  const current = setup.rest === rest ? setup : setupOf(rest, experiments)
  if (current !== setup) setSetup(current)

  useEffect(() => {
    const { error } = askedBy(rest, experiments)
    if (error !== undefined) useNotices.getState().show({ kind: 'error', clearsOnNavigation: true, ...error })
  }, [rest, experiments])

  const { experiment, drafts } = current
  useEffect(() => {
    const checked = validateCliParameters(experiment, drafts)
    if (!('values' in checked)) return
    const next = addressOf(experiment, checked.values)
    // The first experiment with default values needs no URL state. Anything else is written out in full.
    if (next === rest || (rest === '' && isUntouched(current, experiments))) return
    const timer = setTimeout(() => {
      setSetup((old) => ({ ...old, rest: next }))
      keep(next)
    }, WRITE_AFTER_ms)
    return () => clearTimeout(timer)
  }, [experiment, drafts, rest, keep, current, experiments])

  const change = (chosen: Experiment, next: Setup['drafts']) => {
    // Dismiss notices about the previous values, because they no longer apply.
    useNotices.getState().clearPageNotices()
    setSetup({ rest, experiment: chosen, drafts: next })
  }
  return [current, change] as const
}

function setupOf(rest: string, experiments: readonly Experiment[]): Setup {
  const { experiment, values } = askedBy(rest, experiments)
  return { rest, experiment, drafts: values }
}

function isUntouched({ experiment, drafts }: Setup, experiments: readonly Experiment[]): boolean {
  return experiment === experiments[0] && isStandard(experiment, drafts)
}
