import type { Recording } from '../../engine/record/recording.ts'
import { isRoutineStep, type Step } from '../../engine/record/step.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { AnyProtocol } from '../../protocols/registry.ts'
import { type Alignment, align } from '../alignment.ts'
import { type Match, matches } from './matches.ts'

export type Both<T> = readonly [T, T]

export const both = <T, U>([a, b]: Both<T>, make: (one: T, side: 0 | 1) => U): Both<U> => [make(a, 0), make(b, 1)]

export interface ComparedRun {
  readonly protocol: AnyProtocol
  /** The scenario, including all user actions. */
  readonly scenario: Scenario
  readonly recording: Recording<unknown>
}

/** Two runs aligned on one timeline. */
export interface Pairing {
  readonly alignment: Alignment
  /** The positions at which both runs start the same action. */
  readonly actions: readonly { readonly position: number; readonly label: string }[]
  /** The ranges of positions (inclusive) in which the runs have different events. */
  readonly divergences: readonly { readonly from: number; readonly to: number }[]
}

/** The total table size for matching two runs. This takes some tens of milliseconds. */
const MOST_CELLS = 4_000_000

/**
 * Aligns two runs, even from different labs, at the actions that they share, identified by their marks. Between two
 * such actions, it aligns equal events, so that one extra step on one side does not make all later steps differ.
 */
export function pair(runs: Both<ComparedRun>): Pairing {
  const stops = both(runs, ({ recording }) => recording.steps.filter((step) => !isRoutineStep(step)))
  const events = both(runs, ({ protocol }, side) => stops[side].map((step) => eventOf(step, protocol)))
  const begun = both(runs, ({ scenario }, side) => beginnings(stops[side], scenario.actions))
  const shared = matches(...both(begun, (all) => all.map(({ name }) => name)), MOST_CELLS).map((match) =>
    both(match, (i, side) => begun[side][i] as Beginning),
  )
  const cuts = meetings(
    events,
    shared.map((action) => both(action, ({ stop }) => stop)),
  )
  const alignment = align(
    both(stops, (steps, side) =>
      [0, ...cuts.map((cut) => cut[side])].map((from, i, all) =>
        steps.slice(from, all[i + 1]).map(({ index }) => index),
      ),
    ),
  )
  const actions = shared.map(([{ step, label }]) => ({ position: alignment.positionOf(0, step), label }))
  const deeds = both(stops, (steps, side) => steps.map(({ sent }, i) => `${events[side][i]} ${sent.length}`))
  return { alignment, actions, divergences: stretchesApart(alignment, deeds) }
}

/** Returns the index pairs at which the runs are aligned: the shared actions and the equal events between them. */
function meetings(events: Both<readonly string[]>, actions: readonly Match[]): Match[] {
  const ends = [...actions, both(events, ({ length }) => length)]
  return ends.flatMap((end, i) => {
    const from = both<number, number>(ends[i - 1] ?? [-1, -1], (stop) => stop + 1)
    const between = both(events, (all, side) => all.slice(from[side], end[side]))
    const met = matches(...between, MOST_CELLS / ends.length).map((match) =>
      both(match, (stop, side) => from[side] + stop),
    )
    return i < actions.length ? [...met, end] : met
  })
}

function stretchesApart(alignment: Alignment, deeds: Both<readonly string[]>): Pairing['divergences'] {
  const apart: { from: number; to: number }[] = []
  const done: [number, number] = [0, 0]
  for (let position = 1; position <= alignment.length; position++) {
    const [a, b] = both(deeds, (all, side) => (alignment.isWaitingAt(side, position) ? undefined : all[done[side]++]))
    if (a === b) continue
    const last = apart.at(-1)
    if (last?.to === position - 1) last.to = position
    else apart.push({ from: position, to: position })
  }
  return apart
}

interface Beginning {
  readonly stop: number
  readonly step: number
  readonly name: string
  readonly label: string
}

/**
 * Returns the first non-background step of each action. A user action without a mark is treated as an ordinary event.
 */
function beginnings(stops: readonly Step<unknown>[], actions: readonly ScenarioAction[]): Beginning[] {
  const found = new Map<ScenarioAction, Beginning>()
  stops.forEach((step, stop) => {
    const action = actions[step.action ?? -1]
    if (action === undefined || found.has(action)) return
    const { mark, mark_id, at_step, at_ms: _time, ...deed } = action
    if (mark === undefined && at_step !== undefined) return
    found.set(action, {
      stop,
      step: step.index,
      name: mark_id ?? mark ?? JSON.stringify(deed),
      label: mark ?? action.do,
    })
  })
  return [...found.values()]
}

function eventOf(step: Step<unknown>, protocol: AnyProtocol): string {
  const { kind, node, from, input, messageId, lost } = step
  const what = kind === 'command' ? JSON.stringify(input) : messageId === null ? '' : protocol.label(input)
  return [kind, node, from, lost, protocol.describeEvent?.(step) ?? what].join(' ')
}
