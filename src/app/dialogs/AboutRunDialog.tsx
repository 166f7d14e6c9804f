import { useMemo } from 'react'
import { resultOfRecorder } from '../../engine/record/recordedResult.ts'
import { formatWithSeparators } from '../../engine/text/plural.ts'
import { findLabById } from '../../labs/registry.ts'
import { builtInScenarioNameOf } from '../../store/session/openRun.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import { useLabViews } from '../shell/labLoaders.ts'
import styles from './AboutRunDialog.module.css'
import { Dialog } from './Dialog.tsx'

/** Shows the results of the current run: the same values that `cli run` prints for the scenario. */
export function AboutRunDialog() {
  const opened = useLoadedRun()
  const complete = opened?.recording.complete === true
  const result = useMemo(
    () => (opened !== undefined && complete ? resultOfRecorder(opened.tree.recorder(opened.branch)) : undefined),
    [opened, complete],
  )
  const views = useLabViews(findLabById(opened?.scenario.lab))
  if (opened === undefined) return null
  const source = views?.lessons?.byScenario[builtInScenarioNameOf(opened) ?? '']?.source
  return (
    <Dialog title="About this run">
      {opened.scenario.summary !== '' && <p className={styles.description}>{opened.scenario.summary}</p>}
      <p className={styles.description}>
        The same scenario and random seed produce exactly this run on every computer. The fingerprint is a hash of all
        steps, so you can use it to check that two runs are identical. The command-line tool prints the same
        fingerprint.
      </p>
      <dl className={styles.facts}>
        <dt>Scenario</dt>
        <dd>{opened.scenario.title}</dd>
        {source && (
          <>
            <dt>Source</dt>
            <dd>{source}</dd>
          </>
        )}
        <dt>Seed</dt>
        <dd>{opened.scenario.seed}</dd>
        <dt>Steps</dt>
        <dd>{formatWithSeparators(opened.length)}</dd>
        <dt>Simulated time</dt>
        <dd>{result === undefined ? 'Available when the run has ended' : `${result.time_us / 1000} ms`}</dd>
        <dt>Fingerprint</dt>
        <dd>
          <code>{result?.hash ?? 'Available when the run has ended'}</code>
        </dd>
      </dl>
    </Dialog>
  )
}
