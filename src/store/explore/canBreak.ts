import { create } from 'zustand'
import type { Bounds } from '../../engine/explore/exploring.ts'
import type { BranchId } from '../branches.ts'
import { usePlayer } from '../player.ts'
import { useSession } from '../session.ts'
import { useView } from '../view.ts'
import type { Order, Report } from './worker.ts'

/** The maximum number of each kind of fault that the user allows the model checker to inject. */
export type Allowed = Pick<Bounds, 'losses' | 'duplicates' | 'crashes' | 'rounds'>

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
  readonly asked: Place | undefined
  readonly allowed: Allowed
  /** The worker's latest report. Undefined until the first report arrives. */
  readonly report: Report | undefined
  /** Starts a search for a violation of the property, beginning at the current step. */
  ask: (property: string) => void
  allow: (change: Partial<Allowed>) => void
  stop: () => void
  /** Resumes the search where it stopped. */
  lookFurther: () => void
  /** Opens the counterexample as a branch and moves to its first step. */
  play: () => void
  close: () => void
}

/** The state of "Can this break?", which runs the model checker on the current run. */
export const useCanBreak = create<CanBreak>()((set, get) => {
  let worker: Worker | undefined
  const tell = (order: Order) => worker?.postMessage(order)

  function search(asked: Place, allowed: Allowed): void {
    worker?.terminate()
    set({ asked, allowed, report: undefined })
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
    asked: undefined,
    allowed: NOTHING,
    report: undefined,

    ask(property) {
      const { opened } = useSession.getState()
      if (opened !== undefined) search({ property, branch: opened.branch, step: opened.cursor }, get().allowed)
    },

    allow(change) {
      const { asked, allowed } = get()
      if (asked !== undefined) search(asked, { ...allowed, ...change })
    },

    stop: () => tell('stop'),

    lookFurther() {
      const { report } = get()
      if (report?.kind === 'resting') set({ report: { ...report, kind: 'working' } })
      tell('further')
    },

    play() {
      const { asked, report } = get()
      const way = report?.kind === 'resting' ? report.found.way : undefined
      const { opened, grow, switchTo } = useSession.getState()
      if (asked === undefined || way === undefined || opened === undefined) return
      // Reuse the existing branch if this counterexample was opened before.
      const known = opened.tree.branches.find(({ origin }) => origin?.action === way.origin.action)
      if (known === undefined) grow({ parent: asked.branch, ...way.origin })
      else switchTo(known.id)
      usePlayer.getState().setPace('events')
      usePlayer.getState().seek(way.steps[0]?.step ?? asked.step)
    },

    close() {
      worker?.terminate()
      worker = undefined
      set({ asked: undefined, report: undefined })
    },
  }
})

/** The result applies only to one run. Restart the check after an edit, and close it when another scenario opens. */
useSession.subscribe(({ opened, deeds }, before) => {
  const { asked, ask, close } = useCanBreak.getState()
  if (asked === undefined) return
  const isThere = opened?.tree.branches[asked.branch] !== undefined
  if (isThere && opened.scenario === before.opened?.scenario) return
  if (deeds.list.length > 0 && opened?.protocol === before.opened?.protocol) ask(asked.property)
  else close()
})

/** If a check is open when presenter mode starts, keep it visible beside the figure. */
useView.subscribe(({ presenting, showPane }, before) => {
  if (presenting && !before.presenting && useCanBreak.getState().asked !== undefined) showPane('Checks')
})
