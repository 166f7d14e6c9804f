import { create } from 'zustand'
import type { PropertyVerdict } from '../../engine/checker/property.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { scenarioOfCurrentBranch } from '../../store/session/openRun.ts'
import { useWorkerTask } from '../../ui/hooks/useWorkerTask.ts'
import type { VerdictsOfOriginalAndEditedCode } from './finalVerdicts.ts'
import type { compareVerdictsInWorker } from './finalVerdictsWorker.ts'

const createWorker = () => new Worker(new URL('./finalVerdictsWorker.ts', import.meta.url), { type: 'module' })

/** The latest comparison, which the Invariants pane and the alert in the other panes share. */
const useFinalVerdicts = create<{ readonly of?: Scenario; readonly ends?: VerdictsOfOriginalAndEditedCode }>()(
  () => ({}),
)

/** The verdicts of one property at the end of the run, with the original code and with the modified code. */
export type VerdictChangedByCodeEdit = Readonly<Record<keyof VerdictsOfOriginalAndEditedCode, PropertyVerdict>>

/**
 * Compares each property's verdict at the end of the run, with and without the user's code changes. The entry of a
 * property is undefined if both verdicts agree. Returns undefined if the code is unchanged or the comparison has not
 * finished.
 */
export function useVerdictsChangedByMutation(
  opened: LoadedRun,
): readonly (VerdictChangedByCodeEdit | undefined)[] | undefined {
  const shown = scenarioOfCurrentBranch(opened)
  const scenario = shown.without === undefined && shown.instead === undefined ? undefined : shown
  const known = useFinalVerdicts(({ of, ends }) => (of === scenario ? ends : undefined))
  // If the worker fails, only the comparison is missing. The invariants are still shown.
  useWorkerTask<typeof compareVerdictsInWorker>(createWorker, known ? undefined : scenario, {
    onResult: (ends) => useFinalVerdicts.setState({ of: scenario, ends }),
  })
  if (known === undefined) return undefined
  const { written, changed } = known
  return written.map((verdict, i) => {
    const now = changed[i] as PropertyVerdict
    return verdict.holds === now.holds ? undefined : { written: verdict, changed: now }
  })
}
