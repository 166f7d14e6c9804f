import { create } from 'zustand'
import { canonicalText } from '../../engine/text/canonical.ts'
import type { Experiment, ExperimentResult, Values } from '../../experiments/experiment.ts'
import { startInWorker } from '../../experiments/inWorker.ts'
import { pointsOf } from '../../experiments/sweeps.ts'
import { defaultsOf } from '../../experiments/values.ts'

/** One run of an experiment on the page, or one sweep, with what it gave. */
export interface Entry {
  /** Counts from 1 within the experiment. */
  readonly number: number
  readonly experiment: string
  readonly values: Values
  /** Which of the experiment's sweeps; undefined for a single run. */
  readonly sweep: number | undefined
  /** One for each point that is done: of a single run one, at its end. */
  readonly results: readonly ExperimentResult[]
}

/** The work in hand, or how the last one ended. */
export interface Work {
  readonly entry: Entry
  readonly title: string
  readonly state: 'running' | 'done' | 'cancelled' | 'failed'
  /** The page began it by itself: whatever the user starts takes its place. */
  readonly unasked: boolean
  /** 0..1. */
  readonly share: number
  /** As `performance.now()` counts. */
  readonly startedAt_ms: number
  readonly endedAt_ms?: number
  /** Why it failed. */
  readonly why?: string
}

interface Runs {
  /** In the order in which they were started; those that gave nothing are left out. */
  readonly entries: readonly Entry[]
  readonly work: Work | undefined
  /** The number of the entry that is shown of an experiment, if it is not the last one. */
  readonly shown: Readonly<Record<string, number>>
  /** Entries that are drawn behind the one that is shown: `chord/path-length 2`. */
  readonly compared: readonly string[]
  /** Starts a run or a sweep; nothing while another one that was asked for is at work. */
  start: (experiment: Experiment, values: Values, sweep?: number) => void
  /** Runs an experiment that has no results yet with its standard values. */
  begin: (experiment: Experiment) => void
  /** Ends the work at once. What a sweep has got by then stays. */
  cancel: () => void
  show: (entry: Entry) => void
  compare: (entry: Entry, on: boolean) => void
  /** Forgets the results of an experiment. */
  clear: (experiment: string) => void
}

/** Results of one experiment that are kept; what is older is forgotten. */
const MOST_ENTRIES = 12

/** Ends the work in hand; nothing is heard of it after that. */
let end: () => void = () => {}

export const keyOf = ({ experiment, number }: Entry) => `${experiment} ${number}`

/** The results of this visit, and the work in hand. They outlive the page of experiments, the work does not. */
export const useRuns = create<Runs>()((set, get) => {
  /** Starts work in a thread of its own, unless what was asked for is still at work. */
  const launch = (experiment: Experiment, values: Values, sweep: number | undefined, unasked: boolean) => {
    const old = get().work
    if (old?.state === 'running') {
      if (!old.unasked) return
      end()
    }
    const definition = sweep === undefined ? undefined : experiment.sweeps?.[sweep]
    const points = definition === undefined ? [values] : pointsOf(definition, values)
    const { name } = experiment
    const before = shownEntry(get(), name)
    let entry: Entry = {
      number:
        1 +
        Math.max(
          0,
          ...get()
            .entries.filter((one) => one.experiment === name)
            .map((one) => one.number),
        ),
      experiment: name,
      values,
      sweep,
      results: [],
    }
    const work = {
      entry,
      title: definition?.title ?? experiment.title,
      unasked,
      startedAt_ms: performance.now(),
    }
    set({ work: { ...work, state: 'running', share: 0 } })
    let isOver = false
    const terminate = startInWorker({ experiment: name, points, folder: document.baseURI }, (report) => {
      const { work: current, entries, compared, shown } = get()
      // What a thread still has to say when it has been ended is not about the work in hand.
      if (isOver || current === undefined) return
      isOver = report.kind === 'done' || report.kind === 'failed'
      const endedAt_ms = performance.now()
      switch (report.kind) {
        case 'progress':
          return set({ work: { ...current, share: report.share } })
        case 'result': {
          const isFirst = entry.results.length === 0
          entry = { ...entry, results: [...entry.results, report.result] }
          set({
            work: { ...current, entry },
            entries: kept([...entries.filter((one) => keyOf(one) !== keyOf(entry)), entry]),
            shown: isFirst ? { ...shown, [name]: entry.number } : shown,
            // What was on screen stays to compare with, when it is of the same kind and has other values.
            compared:
              isFirst &&
              before !== undefined &&
              before.sweep === sweep &&
              canonicalText(before.values) !== canonicalText(values)
                ? [...compared, keyOf(before)]
                : compared,
          })
          return
        }
        case 'done':
          return set({ work: { ...current, state: 'done', share: 1, endedAt_ms } })
        case 'failed':
          return set({ work: { ...current, state: 'failed', why: report.why, endedAt_ms } })
      }
    })
    end = () => {
      isOver = true
      terminate()
    }
  }

  return {
    entries: [],
    work: undefined,
    shown: {},
    compared: [],
    start: (experiment, values, sweep) => launch(experiment, values, sweep, false),
    begin: (experiment) => {
      if (shownEntry(get(), experiment.name) === undefined) {
        launch(experiment, defaultsOf(experiment), undefined, true)
      }
    },
    cancel: () => {
      const { work } = get()
      if (work?.state !== 'running') return
      end()
      set({ work: { ...work, state: 'cancelled', endedAt_ms: performance.now() } })
    },
    show: ({ experiment, number }) => set(({ shown }) => ({ shown: { ...shown, [experiment]: number } })),
    compare: (entry, on) =>
      set(({ compared }) => ({
        compared: [...compared.filter((key) => key !== keyOf(entry)), ...(on ? [keyOf(entry)] : [])],
      })),
    clear: (experiment) => {
      if (get().work?.entry.experiment === experiment) get().cancel()
      set(({ entries, compared, shown, work }) => ({
        entries: entries.filter((one) => one.experiment !== experiment),
        compared: compared.filter((key) => !key.startsWith(`${experiment} `)),
        shown: Object.fromEntries(Object.entries(shown).filter(([name]) => name !== experiment)),
        work: work?.entry.experiment === experiment ? undefined : work,
      }))
    },
  }
})

/** The entry on screen of an experiment: the one that was chosen, else the last one. */
export function shownEntry({ entries, shown }: Pick<Runs, 'entries' | 'shown'>, experiment: string): Entry | undefined {
  const own = entries.filter((one) => one.experiment === experiment)
  return own.find(({ number }) => number === shown[experiment]) ?? own.at(-1)
}

/** At most so many of each experiment. */
function kept(entries: readonly Entry[]): readonly Entry[] {
  const newest = entries.at(-1)
  const own = entries.filter((one) => one.experiment === newest?.experiment)
  const dropped = new Set(own.slice(0, Math.max(0, own.length - MOST_ENTRIES)))
  return entries.filter((one) => !dropped.has(one))
}
