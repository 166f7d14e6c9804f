import { type MouseEvent, type RefObject, useCallback, useEffect, useState } from 'react'
import type { Recording } from '../../engine/record/recording.ts'
import { findSpaceTimeTarget, type SpaceTimeLayout, type SpaceTimeTarget } from '../../scene/spaceTime.ts'
import { usePlayer } from '../../store/player.ts'
import { useView } from '../../store/view.ts'

/** The pointer hits a shape within this many pixels, because lines are too thin to hit exactly. */
const REACH = 9

/** The hovered or focused event or message, and the handlers that update it. */
export interface Hover {
  readonly target: SpaceTimeTarget | undefined
  readonly point: (target: SpaceTimeTarget | undefined) => void
  readonly onMove: (event: MouseEvent) => void
  readonly onLeave: () => void
  readonly onClick: (event: MouseEvent) => void
}

/** Tracks the pointer over the diagram. A hovered message is also highlighted on the stage. */
export function useHover(
  origin: RefObject<HTMLElement | null>,
  layout: SpaceTimeLayout,
  recording: Recording<unknown>,
): Hover {
  const [target, setTarget] = useState<SpaceTimeTarget>()
  const point = useCallback(
    (next: SpaceTimeTarget | undefined) => {
      setTarget((old) => (same(old, next) ? old : next))
      useView.getState().hoverMessage(messageOf(next, recording))
    },
    [recording],
  )
  // Clear the highlight on the stage when the diagram unmounts.
  useEffect(() => () => useView.getState().hoverMessage(undefined), [])

  const targetOf = (event: MouseEvent) => {
    const mark = (event.target as Element).closest<SVGElement>('[data-event],[data-message]')
    if (mark?.dataset.event !== undefined) return { event: Number(mark.dataset.event) }
    if (mark?.dataset.message !== undefined) return { message: Number(mark.dataset.message) }
    const box = origin.current?.getBoundingClientRect()
    if (box === undefined) return undefined
    return findSpaceTimeTarget(layout, { x: event.clientX - box.left, y: event.clientY - box.top }, REACH)
  }
  return {
    target,
    point,
    onMove: (event) => point(targetOf(event)),
    onLeave: () => point(undefined),
    onClick: (event) => {
      const clicked = targetOf(event)
      if (clicked === undefined) return
      const step = 'event' in clicked ? clicked.event : recording.message(clicked.message)?.sentStep
      if (step !== undefined) usePlayer.getState().seek(step)
    },
  }
}

function messageOf(target: SpaceTimeTarget | undefined, recording: Recording<unknown>): number | undefined {
  if (target === undefined) return undefined
  return 'message' in target ? target.message : (recording.step(target.event)?.messageId ?? undefined)
}

function same(a: SpaceTimeTarget | undefined, b: SpaceTimeTarget | undefined): boolean {
  if (a === undefined || b === undefined) return a === b
  if ('event' in a) return 'event' in b && a.event === b.event
  return 'message' in b && a.message === b.message
}
