import type { ScenarioAction } from '../engine/scenario/scenario.ts'
import type { Snapshot } from './opened.ts'

/** A user's action or edit that can be undone. */
export interface Deed {
  /** The actions, or the name of the parameter that was changed. */
  readonly change: readonly ScenarioAction[] | string
  readonly before: Snapshot
  readonly after: Snapshot
  readonly done_ms: number
}

/** The user's changes since the scenario was opened. The entries from `position` on have been undone. */
export interface Deeds {
  readonly entries: readonly Deed[]
  readonly position: number
}

export const NO_DEEDS: Deeds = { entries: [], position: 0 }

const MAX_DEEDS = 100

/**
 * Changes to the same parameter within this time merge into one undo entry, because dragging a slider causes many
 * changes.
 */
export const ONE_CHANGE_ms = 1000

/** Returns the latest entry that has not been undone. */
export function lastDeed({ entries, position }: Deeds): Deed | undefined {
  return entries[position - 1]
}

/** Returns the most recently undone entry. */
export function nextDeed({ entries, position }: Deeds): Deed | undefined {
  return entries[position]
}

/** Returns the history with a new entry. Discards the entries that could have been redone. */
export function withDeed(deeds: Deeds, deed: Deed): Deeds {
  const last = lastDeed(deeds)
  const isGoingOn =
    typeof deed.change === 'string' && last?.change === deed.change && deed.done_ms - last.done_ms < ONE_CHANGE_ms
  const kept = deeds.entries.slice(0, isGoingOn ? deeds.position - 1 : deeds.position)
  const list = [...kept, isGoingOn ? { ...deed, before: last.before } : deed].slice(-MAX_DEEDS)
  return { entries: list, position: list.length }
}

/** Returns the state before the first entry, followed by the state after each entry. */
export function statesOf({ entries }: Deeds): readonly Snapshot[] {
  const [first] = entries
  return first === undefined ? [] : [first.before, ...entries.map(({ after }) => after)]
}
