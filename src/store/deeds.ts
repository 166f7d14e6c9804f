import type { Action } from '../engine/scenario/scenario.ts'
import type { Snapshot } from './opened.ts'

/** A user's action or edit that can be undone. */
export interface Deed {
  /** The actions, or the name of the parameter that was changed. */
  readonly what: readonly Action[] | string
  readonly before: Snapshot
  readonly after: Snapshot
  readonly done_ms: number
}

/** The user's changes since the scenario was opened. The entries from `position` on have been undone. */
export interface Deeds {
  readonly list: readonly Deed[]
  readonly at: number
}

export const NO_DEEDS: Deeds = { list: [], at: 0 }

const MAX_DEEDS = 100

/**
 * Changes to the same parameter within this time merge into one undo entry, because dragging a slider causes many
 * changes.
 */
export const ONE_CHANGE_ms = 1000

/** Returns the latest entry that has not been undone. */
export function lastDeed({ list, at }: Deeds): Deed | undefined {
  return list[at - 1]
}

/** Returns the most recently undone entry. */
export function nextDeed({ list, at }: Deeds): Deed | undefined {
  return list[at]
}

/** Returns the history with a new entry. Discards the entries that could have been redone. */
export function withDeed(deeds: Deeds, deed: Deed): Deeds {
  const last = lastDeed(deeds)
  const isGoingOn =
    typeof deed.what === 'string' && last?.what === deed.what && deed.done_ms - last.done_ms < ONE_CHANGE_ms
  const kept = deeds.list.slice(0, isGoingOn ? deeds.at - 1 : deeds.at)
  const list = [...kept, isGoingOn ? { ...deed, before: last.before } : deed].slice(-MAX_DEEDS)
  return { list, at: list.length }
}

/** Returns the state before the first entry, followed by the state after each entry. */
export function statesOf({ list }: Deeds): readonly Snapshot[] {
  const [first] = list
  return first === undefined ? [] : [first.before, ...list.map(({ after }) => after)]
}
