import { create } from 'zustand'
import type { MessageId } from '../engine/kernel/instruction.ts'
import type { Address } from '../engine/kernel/role.ts'
import type { Point } from '../scene/graphics/geometry.ts'
import { stopPlayback } from './player/player.ts'

/**
 * An item in a figure that the user can drag. A `grip` is a lab-specific drag handle, identified by its `data-grip`
 * attribute.
 */
export type DraggableItem = { readonly message: MessageId } | { readonly node: Address } | { readonly grip: string }

/** The start position and the current position of a drag, in figure units. */
export interface DragGesture {
  readonly from: Point
  readonly to: Point
}

interface DragState {
  readonly item: DraggableItem | undefined
  /** Undefined if the item is moved with keys or buttons instead of a pointer. */
  readonly gesture: DragGesture | undefined
}

const EMPTY: DragState = { item: undefined, gesture: undefined }

/** The drag in progress. The run does not change until the item is dropped. */
export const useDragStore = create<DragState>()(() => EMPTY)

/** Starts dragging an item, and pauses playback. */
export function startDrag(item: DraggableItem, gesture?: DragGesture): void {
  stopPlayback()
  useDragStore.setState({ item, gesture })
}

export function cancelDrag(): void {
  if (useDragStore.getState().item !== undefined) useDragStore.setState(EMPTY)
}
