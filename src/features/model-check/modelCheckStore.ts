import { create } from 'zustand'
import type { ModelCheckBounds } from '../../engine/checker/modelCheckSpec.ts'
import { propertySuiteOf } from '../../engine/run/protocol.ts'
import { jumpToStep, switchSteppingMode, usePlayer } from '../../store/player/player.ts'
import type { BranchId } from '../../store/session/branchTree.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { getRunOfMainSession, mainSession } from '../../store/session/session.ts'
import { revealPane } from '../../store/sidebar.ts'
import { mainView } from '../../store/view.ts'
import { listenToWorker } from '../../store/worker/runWorkerTask.ts'
import { combineCleanups } from '../../ui/dom/listenToWindow.ts'
import type { NarratedCounterexample } from './counterexampleSearch.ts'
import type { ModelCheckWorkerCommand, ModelCheckWorkerReport } from './modelCheckWorker.ts'

/** The maximum number of each kind of fault that the user allows the model checker to inject. */
export type FaultBudget = Pick<
  ModelCheckBounds,
  'losses' | 'duplicates' | 'crashes' | 'timeouts' | 'rounds' | 'repeats'
>

const NO_FAULTS: FaultBudget = { losses: 0, duplicates: 0, crashes: 0, timeouts: 0, rounds: 0 }

/** The search pauses after this many states, which takes a few seconds. The user can then continue it. */
const INITIAL_STATE_LIMIT = 250_000

/**
 * The memory limit of the search. If a Web Worker runs out of memory, the whole tab crashes, and phones allow a tab
 * only about 1 GB.
 */
const MAX_MEMORY_MB = 600

/** The property to check, and the branch and step at which the search starts. */
interface CheckTarget {
  /** The property whose row shows the result. */
  readonly property: string
  /** Whether the search checks all properties. `property` then changes to the one that is violated. */
  readonly checksAll: boolean
  readonly branch: BranchId
  readonly step: number
}

interface ModelCheckState {
  /** Undefined if no check is open. */
  readonly target: CheckTarget | undefined
  readonly faultBudget: FaultBudget
  /** The worker's latest report. Undefined until the first report arrives. */
  readonly report: ModelCheckWorkerReport | undefined
  /**
   * Starts a search for a violation of the property, beginning at the current step, or at step 0 if `from` is
   * `'start'`. Without a property, it checks all of them.
   */
  startCheck: (property: string | undefined, from?: 'start') => void
  setFaultBudget: (change: Partial<FaultBudget>) => void
  stop: () => void
  /** Resumes the search where it stopped. */
  continueSearch: () => void
  /** Opens the counterexample as a branch and moves to its first step. */
  showCounterexample: () => void
  close: () => void
}

/** Returns the run that leads to a violation or to an error in the user's code, if the search has found one. */
export const getCounterexampleFromReport = (
  report: ModelCheckWorkerReport | undefined,
): NarratedCounterexample | undefined =>
  report?.kind === 'failed' ? report.counterexample : report?.found.counterexample

/** Whether the branch on screen is the one that replays this counterexample. */
export const isShowingCounterexample = ({ tree, branch }: LoadedRun, { origin }: NarratedCounterexample): boolean =>
  tree.branch(branch).origin?.action === origin.action

/** The state of "Can this break?", which runs the model checker on the current run. */
export const useModelCheckStore = create<ModelCheckState>()((set, get) => {
  let worker: Worker | undefined
  let stopWatching: (() => void) | undefined
  let labDefaults: Partial<ModelCheckBounds> | undefined
  const postCommand = (command: ModelCheckWorkerCommand) => worker?.postMessage(command)

  function search(target: CheckTarget, faultBudget: FaultBudget): void {
    worker?.terminate()
    set({ target, faultBudget, report: undefined })
    const opened = getRunOfMainSession()
    if (opened === undefined) return
    const { property, checksAll, branch, step } = target
    worker = new Worker(new URL('./modelCheckWorker.ts', import.meta.url), { type: 'module' })
    const showReport = (report: ModelCheckWorkerReport) => {
      const violated = report.kind === 'failed' ? undefined : report.found.property
      set({ report, target: { ...target, property: violated ?? property } })
    }
    listenToWorker(worker, showReport, (message) =>
      showReport({ kind: 'failed', why: message || 'Could not load the model checker. Check your connection.' }),
    )
    postCommand({
      scenario: opened.tree.branch(branch).scenario,
      step,
      property: checksAll ? undefined : property,
      bounds: { ...faultBudget, states: INITIAL_STATE_LIMIT, memory: MAX_MEMORY_MB },
    })
  }

  return {
    target: undefined,
    faultBudget: NO_FAULTS,
    report: undefined,

    startCheck(property, from) {
      const opened = getRunOfMainSession()
      if (opened === undefined) return
      if (get().target === undefined) {
        stopWatching = watchOpenCheck()
        // The result appears in the Invariants pane, wherever the user started the search.
        revealPane('Checks')
      }
      // Keep the fault limits that the user chose earlier, unless this lab has different default limits.
      const { defaultBounds } = opened.protocol.checking ?? {}
      const faultBudget = defaultBounds === labDefaults ? get().faultBudget : { ...NO_FAULTS, ...defaultBounds }
      labDefaults = defaultBounds
      const position = from === 'start' ? { branch: 0, step: 0 } : { branch: opened.branch, step: opened.cursor }
      const shown = property ?? propertySuiteOf(opened.protocol, opened.scenario).properties[0]?.name ?? ''
      search({ property: shown, checksAll: property === undefined, ...position }, faultBudget)
    },

    setFaultBudget(change) {
      const { target, faultBudget } = get()
      if (target !== undefined) search(target, { ...faultBudget, ...change })
    },

    stop: () => postCommand('stop'),

    continueSearch() {
      const { report } = get()
      if (report?.kind === 'resting') set({ report: { ...report, kind: 'working' } })
      postCommand('further')
    },

    showCounterexample() {
      const { target, report } = get()
      const counterexample = getCounterexampleFromReport(report)
      const { opened, addBranch, switchTo } = mainSession.getState()
      if (target === undefined || counterexample === undefined || opened === undefined) return
      // Reuse the existing branch if this counterexample was opened before.
      const existingBranch = opened.tree.branches.find(({ origin }) => origin?.action === counterexample.origin.action)
      if (existingBranch === undefined) addBranch({ parent: target.branch, ...counterexample.origin })
      else switchTo(existingBranch.id)
      switchSteppingMode('events')
      jumpToStep(counterexample.steps[0]?.step ?? target.step)
    },

    close() {
      worker?.terminate()
      worker = undefined
      stopWatching?.()
      set({ target: undefined, report: undefined })
    },
  }
})

/**
 * Updates the open model check when the scenario or the display mode changes. Returns a function that stops watching
 * for such changes.
 */
function watchOpenCheck(): () => void {
  // The result applies only to one run. Restart the check after an edit, and close it when another scenario opens.
  const stopSession = mainSession.subscribe(({ opened, undoHistory }, before) => {
    const { target, startCheck, close } = useModelCheckStore.getState()
    if (target === undefined) return
    const branchExists = opened?.tree.branches[target.branch] !== undefined
    if (branchExists && opened.scenario === before.opened?.scenario) return
    const isEdit = undoHistory.entries.length > 0 && opened?.protocol === before.opened?.protocol
    // An edit of the user's own protocol can remove the invariant.
    const properties = opened && isEdit ? propertySuiteOf(opened.protocol, opened.scenario).properties : []
    if (!properties.some(({ name }) => target.checksAll || name === target.property)) close()
    else startCheck(target.checksAll ? undefined : target.property, target.step === 0 ? 'start' : undefined)
  })
  // Pause playback at the counterexample's violation. Otherwise it would play on to the end of the run.
  const stopCursor = mainSession.subscribe(({ opened }, before) => {
    const counterexample = getCounterexampleFromReport(useModelCheckStore.getState().report)
    if (counterexample === undefined || opened === undefined || opened.cursor === before.opened?.cursor) return
    const isShown = isShowingCounterexample(opened, counterexample)
    if (isShown && opened.cursor === counterexample.steps.at(-1)?.step) usePlayer.setState({ playing: false })
  })
  // When presenter mode starts, keep the check visible beside the figure.
  const stopView = mainView.subscribe(({ presenting, showPane }, before) => {
    if (presenting && !before.presenting) showPane('Checks')
  })
  return combineCleanups(stopSession, stopCursor, stopView)
}
