import type { SessionSnapshot } from '../../store/session/openRun.ts'
import { entryToUndo, type UndoHistory } from '../../store/session/undoHistory.ts'
import { formatLink } from '../../store/url/link.ts'
import type { ValuesOfBothRuns } from './runPairing.ts'

/** The URL state of a comparison: `LAB/RUN…/vs/LAB/RUN…/at/POSITION`. */
export interface ComparisonUrlState {
  /** The paths of the two runs, not yet validated. */
  readonly paths: ValuesOfBothRuns<string>
  /**
   * The position on the timeline that both runs share. If undefined, the page opens at the step given in the second
   * run's path.
   */
  readonly position: number | undefined
}

/** @param defaultPaths the runs to use if the URL names none. If the URL names one run, both sides show that run. */
export function parseComparisonUrlState(rest: string, defaultPaths: ValuesOfBothRuns<string>): ComparisonUrlState {
  const at = /\/at\/(\d{1,9})$/.exec(`/${rest}`)
  const runs = `/${rest}`.slice(0, at?.index)
  const [first = '', ...others] = runs.split(/\/vs(?=\/)/)
  return {
    paths: runs.length <= 1 ? defaultPaths : [first, others.join('/vs') || first],
    position: at ? Number(at[1]) : undefined,
  }
}

/** @param defaultPaths the page's default runs, which are left out of the URL. */
export function formatComparisonUrlState(
  { paths, position }: ComparisonUrlState,
  defaultPaths?: ValuesOfBothRuns<string>,
): string {
  const runs = paths.every((path, i) => path === defaultPaths?.[i]) ? '' : paths.join('/vs')
  return `${runs}${position === undefined ? '' : `/at/${position}`}`.slice(1)
}

export const formatLinkToRunStart = (run: SessionSnapshot): string | undefined =>
  formatLink({ ...run, cursor: 0, recording: undefined })

/**
 * Returns the path of the run that the user most likely wants to compare with `run`. The order of preference is: the
 * parent branch, the newest branch, the run before the last edit, the original built-in scenario, and `run` itself.
 */
export function findPathOfRunToCompare(run: SessionSnapshot, undoHistory: UndoHistory): string | undefined {
  const { tree, branch, scenario } = run
  if (tree.branches.length > 1)
    return formatLinkToRunStart({ ...run, branch: tree.branch(branch).origin?.parent ?? tree.branches.length - 1 })
  const before = entryToUndo(undoHistory)?.before
  if (before === undefined && scenario.basedOn !== undefined) return `/${scenario.lab}/${scenario.basedOn}`
  return formatLinkToRunStart(before ?? run)
}
