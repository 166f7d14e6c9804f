import { type MouseEvent, useCallback, useEffect, useState } from 'react'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import {
  type DiagramHoverTarget,
  findDiagramHoverTarget,
  type SpaceTimeLayout,
} from '../../../scene/timeline/spaceTimeLayout.ts'
import { jumpToStep } from '../../../store/player/player.ts'
import { useView } from '../../../store/view.ts'
import type { HtmlElementRef } from '../../hooks/useElementSize.ts'

/** The pointer hits a shape within this many pixels, because lines are too thin to hit exactly. */
const HIT_RADIUS = 9

/** The hovered or focused event or message, and the handlers that update it. */
export type SpaceTimeDiagramHoverState = ReturnType<typeof useDiagramHover>

/** Tracks the pointer over the diagram. A hovered message is also highlighted on the stage. */
export function useDiagramHover(origin: HtmlElementRef, layout: SpaceTimeLayout, recording: Recording) {
  const [target, setTarget] = useState<DiagramHoverTarget>()
  const hoverMessage = useView((view) => view.hoverMessage)
  const point = useCallback(
    (next: DiagramHoverTarget | undefined) => {
      setTarget((old) => (areEqualAsJson(old, next) ? old : next))
      hoverMessage(messageOf(next, recording))
    },
    [recording, hoverMessage],
  )
  // Clear the highlight on the stage when the diagram unmounts.
  useEffect(() => () => hoverMessage(undefined), [hoverMessage])

  const targetOf = (event: MouseEvent): DiagramHoverTarget | undefined => {
    const element = (event.target as Element).closest<SVGElement>('[data-event],[data-message]')
    if (element?.dataset.event !== undefined) return { event: Number(element.dataset.event) }
    if (element?.dataset.message !== undefined) return { message: Number(element.dataset.message) }
    const box = origin.current?.getBoundingClientRect()
    if (box === undefined) return undefined
    return findDiagramHoverTarget(layout, { x: event.clientX - box.left, y: event.clientY - box.top }, HIT_RADIUS)
  }
  return {
    target,
    point,
    handlers: {
      onPointerMove: (event: MouseEvent) => point(targetOf(event)),
      onPointerLeave: () => point(undefined),
      onClick: (event: MouseEvent) => {
        const clicked = targetOf(event)
        if (clicked === undefined) return
        const step = 'event' in clicked ? clicked.event : recording.message(clicked.message)?.sentStep
        if (step !== undefined) jumpToStep(step)
      },
    },
  }
}

function messageOf(target: DiagramHoverTarget | undefined, recording: Recording): number | undefined {
  if (target === undefined) return undefined
  return 'message' in target ? target.message : (recording.step(target.event)?.messageId ?? undefined)
}
