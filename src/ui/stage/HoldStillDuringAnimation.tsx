import { memo, type ReactNode, useLayoutEffect, useMemo, useRef } from 'react'
import { usePlayer } from '../../store/player/player.ts'
import type { ReadOnlyStore } from '../../store/runStore.ts'
import { type SessionState, SessionStoreContext, useSession, useSessionStore } from '../../store/session/session.ts'
import { combineCleanups } from '../dom/listenToWindow.ts'

/** Ignores new children while `isHeld` is true. */
export const HeldChildren = memo(
  ({ children }: { isHeld: boolean; children: ReactNode }) => children,
  (_, next) => next.isHeld,
)

/**
 * Keeps its children at the previous step while the player animates to a key step. Buttons then do not flicker, and a
 * slow device has to render only the figure.
 */
export function HoldStillDuringAnimation({ children }: { children: ReactNode }) {
  const session = useSessionStore()
  const state = useSession((current) => current)
  const isAnimating = usePlayer((player) => player.targetKeyStep !== undefined)
  // The elements and the state are held together, so that the props of a child never disagree with its hooks.
  const held = useRef<SessionState>(undefined)
  const store = useMemo(
    (): ReadOnlyStore<SessionState> => ({
      getState: () => (usePlayer.getState().targetKeyStep !== undefined && held.current) || session.getState(),
      subscribe: (onChange) => combineCleanups(session.subscribe(onChange), usePlayer.subscribe(onChange)),
    }),
    [session],
  )
  useLayoutEffect(() => {
    if (!isAnimating) held.current = state
  })
  return (
    <SessionStoreContext value={store}>
      <HeldChildren isHeld={isAnimating}>{children}</HeldChildren>
    </SessionStoreContext>
  )
}
