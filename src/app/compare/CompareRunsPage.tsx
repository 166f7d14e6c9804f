import { useCallback, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'
import { formatWithSeparators } from '../../engine/text/plural.ts'
import type { LabPageProps } from '../../labs/lab.ts'
import { COMPARED_RUN_LETTERS } from '../../store/compareSide.ts'
import { mainSession } from '../../store/session/session.ts'
import { UNDO_MERGE_WINDOW_ms } from '../../store/session/undoHistory.ts'
import { formatLink } from '../../store/url/link.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { useUrlState } from '../../ui/page/useUrlState.ts'
import { ReturnStrip } from '../outcome/ReturnStrip.tsx'
import styles from './CompareRunsPage.module.css'
import {
  type ComparisonUrlState,
  findPathOfRunToCompare,
  formatComparisonUrlState,
  parseComparisonUrlState,
} from './compareUrlState.ts'
import { findResultOfComparedExperiment, fitsInComparisonLink, showTooLargeToCompareNotice } from './openComparison.ts'
import { RunComparison } from './RunComparison.tsx'
import { mapValuesOfBothRuns, type ValuesOfBothRuns } from './runPairing.ts'
import { useLoadedComparedRun } from './useLoadedComparedRun.ts'

/**
 * Shows two runs side by side. It takes the runs from the URL, or else from the `runs` prop. If neither names any runs,
 * it compares the open run with a related run, such as its parent branch.
 */
export function CompareRunsPage({ lab, urlState, saveUrlState, runs }: LabPageProps) {
  const [defaultPaths] = useState(() => runs ?? pathsFromSession(lab))
  const read = useCallback(
    (text: string) => parseComparisonUrlState(text, defaultPaths ?? [`/${lab}`, `/${lab}`]),
    [defaultPaths, lab],
  )
  const format = useCallback((state: ComparisonUrlState) => formatComparisonUrlState(state, runs), [runs])
  const [comparison, updateComparison] = useUrlState(urlState, saveUrlState, read, format)
  // Write both runs to the URL, so that the link also works for someone who does not have these runs open.
  const writeRunsToUrl = useEffectEvent(() =>
    defaultPaths ? saveUrlState(format(read(''))) : showTooLargeToCompareNotice(),
  )
  useEffect(() => {
    if (urlState === '') writeRunsToUrl()
  }, [urlState])
  const [a, b] = [useLoadedComparedRun(comparison.paths[0]), useLoadedComparedRun(comparison.paths[1])]
  const sides = useMemo(() => a.side && b.side && ([a.side, b.side] as const), [a.side, b.side])
  const lastChoice_ms = useRef(Number.NEGATIVE_INFINITY)
  const choose = (side: 0 | 1, path: string | undefined) => {
    if (!fitsInComparisonLink(path)) return showTooLargeToCompareNotice()
    // Add a browser history entry, so that the Back button undoes this change. Quick changes, such as a slider drag,
    // share one entry.
    if (performance.now() - lastChoice_ms.current > UNDO_MERGE_WINDOW_ms) history.pushState(null, '', location.href)
    lastChoice_ms.current = performance.now()
    updateComparison((old) => ({
      ...old,
      paths: mapValuesOfBothRuns(old.paths, (kept, i) => (i === side ? path : kept)),
    }))
  }
  const result = findResultOfComparedExperiment(comparison.paths)
  const linkError = a.error ?? b.error
  const progress = a.progress ?? b.progress
  if (linkError) {
    return (
      <div className={styles.wrong} role="alert">
        <h1>
          {COMPARED_RUN_LETTERS[a.error ? 0 : 1]}: {linkError.title}
        </h1>
        <p>{linkError.lines.join(' ')}</p>
        <a href={`#/${lab}`}>Open a lesson</a>
      </div>
    )
  }
  return (
    <div className={styles.page} data-projected data-has-strip={result && ''}>
      <h1 className="visually-hidden">Compare two runs</h1>
      {result && (
        <ReturnStrip label="In run A" text={`${result}.`} destination="your run" onBack={() => history.back()} />
      )}
      {sides && (
        <RunComparison
          sides={sides}
          requestedPosition={comparison.position}
          onSeek={(position) => updateComparison((old) => ({ ...old, position }))}
          onChoose={choose}
        />
      )}
      {!sides && !progress && <p className={styles.progress}>Loading both runs…</p>}
      {progress && (
        <p className={styles.progress}>
          Simulating: {formatWithSeparators(progress.steps)} steps
          <Button onClick={() => mapValuesOfBothRuns([a, b], (load) => load.progress?.stop())}>Stop and compare</Button>
        </p>
      )}
    </div>
  )
}

/**
 * Returns two paths: a suitable run to compare with, and the open run. Returns undefined if they are too long for a
 * link.
 */
function pathsFromSession(lab: string): ValuesOfBothRuns<string> | undefined {
  const { opened, undoHistory } = mainSession.getState()
  if (opened?.scenario.lab !== lab) return [`/${lab}`, `/${lab}`]
  const [a, b] = [findPathOfRunToCompare(opened, undoHistory), formatLink(opened)]
  return fitsInComparisonLink(a) && fitsInComparisonLink(b) ? [a, b] : undefined
}
