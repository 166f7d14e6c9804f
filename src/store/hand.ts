import { create } from 'zustand'
import type { MessageId } from '../engine/kernel/instruction.ts'
import type { Address } from '../engine/kernel/role.ts'
import type { Point } from '../scene/geometry.ts'
import { usePlayer } from './player.ts'
import { useSession } from './session.ts'

/**
 * An item in a figure that the user can drag. A `grip` is a lab-specific drag handle, identified by its `data-grip`
 * attribute.
 */
export type Thing = { readonly message: MessageId } | { readonly node: Address } | { readonly grip: string }

/** The start position and the current position of a drag, in figure pixels. */
export interface Pull {
  readonly from: Point
  readonly to: Point
}

interface Hand {
  readonly item: Thing | undefined
  /** Undefined if the item is moved with keys or buttons instead of a pointer. */
  readonly gesture: Pull | undefined
}

const EMPTY: Hand = { item: undefined, gesture: undefined }

/** The drag in progress. The run does not change until the item is dropped. */
export const useHand = create<Hand>()(() => EMPTY)

/** Starts dragging an item, and pauses playback. */
export function takeHold(thing: Thing, pull?: Pull): void {
  usePlayer.getState().seek(useSession.getState().opened?.cursor ?? 0)
  useHand.setState({ item: thing, gesture: pull })
}

export function giveUp(): void {
  if (useHand.getState().item !== undefined) useHand.setState(EMPTY)
}

useSession.subscribe(({ opened }, before) => {
  if (opened?.frame !== before.opened?.frame) giveUp()
})
