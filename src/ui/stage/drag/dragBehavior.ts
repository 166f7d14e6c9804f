import type { ReactNode } from 'react'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import type { ScenarioAction } from '../../../engine/scenario/scenario.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import type { DragGesture, DraggableItem } from '../../../store/dragStore.ts'

/** The effect of dropping the dragged item at its current target. */
export interface DropPreview {
  readonly description: Sentence
  /** The actions to perform. Empty if the item would just return to its original position. */
  readonly actions: readonly ScenarioAction[]
  /** The SVG preview that is drawn over the figure. */
  readonly ghost: ReactNode
  /** For a drop whose effect is not only an action, such as a part of an answer that is sent later. */
  onDrop?(): void
}

/**
 * Defines how one item is dragged. `targetAt` finds the drop target for the pointer, and `adjacentTarget` finds it for
 * the arrow keys. Every target that the pointer can reach must also be reachable with the keys.
 */
export interface DragBehavior<Place = unknown> {
  /** Describes the operation, such as "Move 32 along the ring". */
  readonly title: string
  readonly start: Place
  targetAt(pull: DragGesture): Place
  adjacentTarget(target: Place, side: -1 | 1): Place
  preview(target: Place, pointer?: Point): DropPreview
}

/** Returns the drag behavior of an item, or undefined if the item cannot be moved now. */
export type DragBehaviorFactory = (thing: DraggableItem) => DragBehavior | undefined
