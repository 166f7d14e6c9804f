import { type ResourceKind, type Resources, resourceAmount } from '../../../protocols/mesos/resources.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { FrameworkStyle } from '../model/frameworkStyle.ts'

/** A task of a framework. `next` is the task that the framework is about to launch, which does not count yet. */
export interface ShareBarTask {
  readonly label: string
  readonly identity: FrameworkStyle
  readonly amount: Resources
  readonly state: 'next' | 'new' | 'allocated'
}

/** One resource of the cluster, divided into its tasks and its free part. */
export interface ShareBarLayout {
  readonly kind: ResourceKind
  readonly capacity: number
  readonly box: PixelRect
  readonly slots: readonly (ShareBarTask & { readonly box: PixelRect })[]
  /** The free part of the bar, as amounts from its left edge. */
  readonly free: readonly [from: number, to: number]
}

/** Returns the part of a bar between two amounts. */
export const getShareBarPart = (
  { box, capacity }: Pick<ShareBarLayout, 'box' | 'capacity'>,
  from: number,
  to: number,
): PixelRect => ({
  ...box,
  x: box.x + (from * box.width) / capacity,
  width: (Math.max(0, to - from) * box.width) / capacity,
})

/** Fills a bar with tasks from both ends. */
export function fillShareBar(
  bar: Pick<ShareBarLayout, 'kind' | 'capacity' | 'box'>,
  fromLeft: readonly ShareBarTask[],
  fromRight: readonly ShareBarTask[],
): ShareBarLayout {
  let [left, right] = [0, bar.capacity]
  const slots = [...fromLeft, ...fromRight].flatMap((task, i) => {
    const amount = resourceAmount(task.amount, bar.kind)
    const start = i < fromLeft.length ? left : right - amount
    if (i < fromLeft.length) left += amount
    else right -= amount
    return amount > 0 ? { ...task, box: getShareBarPart(bar, start, start + amount) } : []
  })
  return { ...bar, slots, free: [left, right] }
}
