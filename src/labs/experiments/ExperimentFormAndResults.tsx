import { useEffect, useMemo, useRef, useState } from 'react'
import type { Experiment, ParameterValues } from '../../experiments/experiment.ts'
import { defaultParameterValues, validateParameters } from '../../experiments/parameterValues.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice, useNotices } from '../../store/notices.ts'
import { LabPageFrame } from '../../ui/page/LabPageFrame.tsx'
import { usePageBox } from '../../ui/page/pageBox.ts'
import type { LabPageProps } from '../lab.ts'
import { ExperimentParameterForm } from './components/ExperimentParameterForm.tsx'
import { ExperimentProgressBar } from './components/ExperimentProgressBar.tsx'
import { ExperimentResultView } from './components/ExperimentResultView.tsx'
import styles from './ExperimentsPage.module.css'
import { MAX_COMPARED_RUNS } from './model/charts.ts'
import { experimentRunKey, findDisplayedExperimentRun, useExperimentRuns } from './model/experimentRunsStore.ts'
import {
  experimentSlug,
  formatExperimentUrlState,
  hasDefaultParameters,
  parseExperimentUrlState,
} from './model/urlState.ts'

/** The URL is updated this long after the last edit, because browsers limit how often a page may change its URL. */
const URL_DEBOUNCE_ms = 300

/**
 * The selected experiment and its parameter values. `drafts` holds the values as they were typed, so they may be
 * invalid. `rest` is the part of the URL that stores this selection.
 */
interface Setup {
  readonly rest: string
  readonly experiment: Experiment
  readonly drafts: ParameterValues
}

const { start, autoStart, cancel } = useExperimentRuns.getState()

/** Shows the list of experiments and the parameter form beside the results of the selected experiment. */
export function ExperimentFormAndResults({
  experiments,
  ...page
}: { experiments: readonly Experiment[] } & LabPageProps) {
  const [setup, change] = useSetup(experiments, page)
  const { experiment, drafts } = setup
  const busy = useExperimentRuns(({ work }) => work?.state === 'running' && !work.isAutomatic)

  // Cancel the running job when the user leaves the page. The results are kept for when the user returns.
  useEffect(() => cancel, [])
  const isUnchanged = hasDefaultParameters(experiment, drafts)
  // Start a run automatically if all parameters have their default values, so that the page is not empty. Such a run
  // takes only seconds. Other values, for example from a link, could take much longer, so the user must press Run.
  useEffect(() => {
    if (isUnchanged) autoStart(experiment)
  }, [experiment, isUnchanged])
  const isFixed = usePageBox((box) => box.isFixed)
  const result = useRef<HTMLDivElement>(null)
  const run = (sweep?: number) => {
    const checked = validateParameters(experiment, drafts)
    if (!('values' in checked)) return
    start(experiment, checked.values, sweep)
    // In a narrow box, the result is below the form and out of view.
    if (usePageBox.getState().width < 900) result.current?.scrollIntoView({ block: 'start' })
  }
  return (
    <LabPageFrame
      title={experiment.title}
      narration={<p>{experiment.summary}</p>}
      tools={isFixed && <ExperimentProgressBar />}
      settings={
        <>
          <nav aria-label="Experiments" data-aside>
            <ul className={styles.list}>
              {experiments.map((item) => (
                <li key={item.name}>
                  <button
                    type="button"
                    aria-current={item === experiment ? 'true' : undefined}
                    title={item.summary}
                    onClick={() => item !== experiment && change(item, defaultParameterValues(item))}
                  >
                    {item.title}
                  </button>
                </li>
              ))}
            </ul>
          </nav>
          <ExperimentParameterForm
            key={experiment.name}
            experiment={experiment}
            drafts={drafts}
            busy={busy}
            onChange={(next) => change(experiment, next)}
            onRun={run}
          />
        </>
      }
    >
      <div ref={result} className={styles.result} data-experiment={experimentSlug(experiment)}>
        {!isFixed && <ExperimentProgressBar />}
        <Results experiment={experiment} />
      </div>
    </LabPageFrame>
  )
}

/** Shows the results of an experiment, or a hint on how to run it. */
function Results({ experiment }: { experiment: Experiment }) {
  const all = useExperimentRuns((runs) => runs.entries)
  const keys = useExperimentRuns((runs) => runs.compared)
  const shown = useExperimentRuns((runs) => findDisplayedExperimentRun(runs, experiment.name))
  const entries = useMemo(() => all.filter((item) => item.experiment === experiment.name), [all, experiment])
  const compared = useMemo(
    () =>
      entries
        .filter((entry) => entry !== shown && entry.sweep === shown?.sweep && keys.includes(experimentRunKey(entry)))
        .slice(-MAX_COMPARED_RUNS),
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
    <ExperimentResultView
      key={experiment.name}
      experiment={experiment}
      entries={entries}
      shown={shown}
      compared={compared}
    />
  )
}

/** Holds the selected experiment and its values, synchronized with the URL in both directions. */
function useSetup(experiments: readonly Experiment[], { urlState: rest, saveUrlState: keep }: LabPageProps) {
  const [setup, setSetup] = useState<Setup>(() => setupOf(rest, experiments))
  const current = setup.rest === rest ? setup : setupOf(rest, experiments)
  if (current !== setup) setSetup(current)

  useEffect(() => {
    const { error } = parseExperimentUrlState(rest, experiments)
    if (error !== undefined) showErrorNotice(error.title, error.lines, NOTICE_UNTIL_PAGE_CHANGES)
  }, [rest, experiments])

  const { experiment, drafts } = current
  useEffect(() => {
    const checked = validateParameters(experiment, drafts)
    if (!('values' in checked)) return
    const next = formatExperimentUrlState(experiment, checked.values)
    // Skip the update if the URL is already correct. An empty URL state is correct for the first experiment with its
    // default values.
    if (next === rest || (rest === '' && experiment === experiments[0] && hasDefaultParameters(experiment, drafts)))
      return
    const timer = setTimeout(() => {
      setSetup((old) => ({ ...old, rest: next }))
      keep(next)
    }, URL_DEBOUNCE_ms)
    return () => clearTimeout(timer)
  }, [experiment, drafts, rest, keep, experiments])

  const change = (chosen: Experiment, next: ParameterValues) => {
    // Dismiss notices about the previous values, because they no longer apply.
    useNotices.getState().clearPageNotices()
    setSetup({ rest, experiment: chosen, drafts: next })
  }
  return [current, change] as const
}

function setupOf(rest: string, experiments: readonly Experiment[]): Setup {
  const { experiment, values } = parseExperimentUrlState(rest, experiments)
  return { rest, experiment, drafts: values }
}
