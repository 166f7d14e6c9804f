import { memo, type ReactNode, useDeferredValue } from 'react'
import { useBackgroundRender } from '../../store/player/backgroundRender.ts'
import { ShownRunProvider, useShownRun, useValueOnScreen } from '../../store/player/shownRun.tsx'

/** Ignores new children while `isHeld` is true. */
export const HeldChildren = memo(
  ({ children }: { isHeld: boolean; children: ReactNode }) => children,
  (_, next) => next.isHeld,
)

/**
 * Keeps its children at the previous step while the player animates to a key step. Buttons then do not flicker, and a
 * slow device has to render only the figure.
 *
 * @param isHidden lets any other step reach the children after the rest of the page has been painted.
 */
export function HoldStillDuringAnimation({ children, isHidden = false }: { children: ReactNode; isHidden?: boolean }) {
  const run = useShownRun()
  // A background render defers nothing further, and its commit should be as small as possible.
  const isInBackground = useBackgroundRender(({ onCommit }) => isHidden && onCommit !== undefined)
  const awaited = isHidden && !isInBackground ? run : undefined
  const isWaiting = useDeferredValue(awaited) !== awaited || isInBackground
  // The elements and the state are held together, so that the props of a child never disagree with its hooks.
  const shown = useValueOnScreen({ run, children }, (onScreen) => {
    const isSameRun = onScreen.run.session.opened?.recording === run.session.opened?.recording
    return isSameRun && (isWaiting || run.target.targetKeyStep !== undefined) ? onScreen : { run, children }
  })
  return <ShownRunProvider run={shown.run}>{shown.children}</ShownRunProvider>
}
