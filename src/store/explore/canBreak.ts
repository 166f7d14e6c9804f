import { create } from 'zustand'
import type { ModelCheckBounds } from '../../engine/explore/exploring.ts'
import type { BranchId } from '../branches.ts'
import { usePlayer } from '../player.ts'
import { useSession } from '../session.ts'
import { useView } from '../view.ts'
import type { Order, Report } from './worker.ts'

/** The maximum number of each kind of fault that the user allows the model checker to inject. */
export type Allowed = Pick<ModelCheckBounds, 'losses' | 'duplicates' | 'crashes' | 'rounds'>

const NOTHING: Allowed = { losses: 0, duplicates: 0, crashes: 0, rounds: 0 }

/** The search pauses after this many states, which takes a few seconds. The user can then continue it. */
const STATES = 250_000

/** A worker that runs out of memory takes the whole tab with it, and phones allow a tab about 1 GB. */
const MAX_MEMORY_MB = 600

/** The property to check, and the branch and step at which the search starts. */
interface Place {
  readonly property: string
  readonly branch: BranchId
  readonly step: number
}

interface CanBreak {
  /** Undefined if no check is open. */
  readonly target: Place | undefined
  readonly faultBudget: Allowed
  /** The worker's latest report. Undefined until the first report arrives. */
  readonly report: Report | undefined
  /** Starts a search for a violation of the property, beginning at the current step. */
  startCheck: (property: string) => void
  setFaultBudget: (change: Partial<Allowed>) => void
  stop: () => void
  /** Resumes the search where it stopped. */
  continueSearch: () => void
  /** Opens the counterexample as a branch and moves to its first step. */
  showCounterexample: () => void
  close: () => void
}

/** The state of "Can this break?", which runs the model checker on the current run. */
export const useCanBreak = create<CanBreak>()((set, get) => {
  let worker: Worker | undefined
  const tell = (order: Order) => worker?.postMessage(order)

  function search(asked: Place, allowed: Allowed): void {
    worker?.terminate()
    set({ target: asked, faultBudget: allowed, report: undefined })
    const { opened } = useSession.getState()
    if (opened === undefined) return
    const { property, branch, step } = asked
    worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
    worker.addEventListener('message', ({ data }: MessageEvent<Report>) => set({ report: data }))
    worker.addEventListener('error', (event) => {
      event.preventDefault()
      const why = event.message || 'Could not load the model checker. Check your connection.'
      set({ report: { kind: 'failed', why } })
    })
    tell({
      scenario: opened.tree.branch(branch).scenario,
      step,
      property,
      bounds: { ...allowed, states: STATES, memory: MAX_MEMORY_MB },
    })
  }

  return {
    target: undefined,
    faultBudget: NOTHING,
    report: undefined,

    startCheck(property) {
      const { opened } = useSession.getState()
      if (opened !== undefined) search({ property, branch: opened.branch, step: opened.cursor }, get().faultBudget)
    },

    setFaultBudget(change) {
      const { target, faultBudget } = get()
      if (target !== undefined) search(target, { ...faultBudget, ...change })
    },

    stop: () => tell('stop'),

    continueSearch() {
      const { report } = get()
      if (report?.kind === 'resting') set({ report: { ...report, kind: 'working' } })
      tell('further')
    },

    showCounterexample() {
      const { target, report } = get()
      const way = report?.kind === 'resting' ? report.found.way : undefined
      const { opened, addBranch, switchTo } = useSession.getState()
      if (target === undefined || way === undefined || opened === undefined) return
      // Reuse the existing branch if this counterexample was opened before.
      const known = opened.tree.branches.find(({ origin }) => origin?.action === way.origin.action)
      if (known === undefined) addBranch({ parent: target.branch, ...way.origin })
      else switchTo(known.id)
      usePlayer.getState().setSteppingMode('events')
      usePlayer.getState().seek(way.steps[0]?.step ?? target.step)
    },

    close() {
      worker?.terminate()
      worker = undefined
      set({ target: undefined, report: undefined })
    },
  }
})

/** The result applies only to one run. Restart the check after an edit, and close it when another scenario opens. */
useSession.subscribe(({ opened, undoHistory }, before) => {
  const { target, startCheck, close } = useCanBreak.getState()
  if (target === undefined) return
  const isThere = opened?.tree.branches[target.branch] !== undefined
  if (isThere && opened.scenario === before.opened?.scenario) return
  if (undoHistory.entries.length > 0 && opened?.protocol === before.opened?.protocol) startCheck(target.property)
  else close()
})

/** If a check is open when presenter mode starts, keep it visible beside the figure. */
useView.subscribe(({ presenting, showPane }, before) => {
  if (presenting && !before.presenting && useCanBreak.getState().target !== undefined) showPane('Checks')
})
