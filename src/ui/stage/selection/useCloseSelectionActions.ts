import { type RefObject, useEffect, useEffectEvent, useState } from 'react'
import { usePlayer } from '../../../store/player/player.ts'
import { useLoadedRun } from '../../../store/session/session.ts'
import { useView } from '../../../store/view.ts'
import { listenToWindow } from '../../dom/listenToWindow.ts'

/** The keys that reach and press a button. */
const BUTTON_KEYS = ['Tab', 'Shift', 'Enter', ' ']

/**
 * Closes the buttons of a selected node when the user does anything else: a step, a press elsewhere, or another key.
 * That key keeps its usual effect, except for Escape, which would also end presenter mode.
 */
export function useCloseSelectionActions(buttons: RefObject<HTMLElement | null>, onClose: () => void): void {
  const select = useView((view) => view.select)
  const close = useEffectEvent(onClose)
  const deselect = useEffectEvent(() => select(undefined))
  const { cursor, isRecording = false } = useLoadedRun() ?? {}
  const isMoving = usePlayer((player) => player.playing || player.targetKeyStep !== undefined) || isRecording
  // The user may click while the run still plays, or is about to. Those steps are not the user's, so they do not close the buttons.
  const [restingAt, setRestingAt] = useState<{ cursor: number | undefined }>()
  if (restingAt === undefined && !isMoving) setRestingAt({ cursor })
  const hasStepped = restingAt !== undefined && restingAt.cursor !== cursor
  useEffect(() => {
    if (hasStepped) close()
  }, [hasStepped])
  useEffect(() => {
    const isInMenu = ({ target }: Event) => target instanceof Element && target.closest('[role=menu]') !== null
    const isOnButtons = ({ target }: Event) => target instanceof Node && buttons.current?.contains(target) === true
    const closeIfOutside = (event: Event) => isInMenu(event) || isOnButtons(event) || close()
    const keydown = (event: KeyboardEvent) => {
      const isToolbarKey = event.key.startsWith('Arrow') && isOnButtons(event)
      if (isInMenu(event) || isToolbarKey || BUTTON_KEYS.includes(event.key)) return
      close()
      if (event.key !== 'Escape') return
      event.stopPropagation()
      // A keyboard user returns to the figure, and continues from the selected node.
      if (!isOnButtons(event)) deselect()
    }
    return listenToWindow({ pointerdown: closeIfOutside, wheel: closeIfOutside, keydown }, { capture: true })
  }, [buttons])
}
