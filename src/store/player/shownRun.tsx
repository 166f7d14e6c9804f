import { createContext, type ReactNode, use, useDeferredValue, useLayoutEffect, useMemo, useRef } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { type ReadOnlyStore, useStoreSelector } from '../runStore.ts'
import { type SessionState, SessionStoreContext, useSession } from '../session/session.ts'
import { finishBackgroundRender, registerBackgroundRenderer, useBackgroundRender } from './backgroundRender.ts'
import { type AnimationTarget, usePlayer } from './player.ts'

/** The states that decide which step a component shows. */
export interface ShownRun {
  readonly session: SessionState
  readonly target: AnimationTarget
}

const AnimationTargetContext = createContext<ReadOnlyStore<AnimationTarget>>(usePlayer)

/** Returns the animation that belongs to the step on screen. The player itself can be one move ahead. */
export const useAnimationTarget = (): AnimationTarget =>
  useStoreSelector(
    use(AnimationTargetContext),
    useShallow(({ targetStep, targetKeyStep }) => ({ targetStep, targetKeyStep })),
  )

export const useTargetStep = (): number | undefined =>
  useStoreSelector(use(AnimationTargetContext), ({ targetStep }) => targetStep)

export const useTargetKeyStep = (): number | undefined =>
  useStoreSelector(use(AnimationTargetContext), ({ targetKeyStep }) => targetKeyStep)

export function useShownRun(): ShownRun {
  const session = useSession((state) => state)
  const target = useAnimationTarget()
  return useMemo(() => ({ session, target }), [session, target])
}

const useConstantStore = <State,>(state: State): ReadOnlyStore<State> =>
  useMemo(() => ({ getState: () => state, subscribe: () => () => {} }), [state])

/** Makes its children show `run`. A change of a store is always rendered at once, but a change of this prop can wait. */
export function ShownRunProvider({ run, children }: { run: ShownRun; children: ReactNode }) {
  return (
    <SessionStoreContext value={useConstantStore(run.session)}>
      <AnimationTargetContext value={useConstantStore(run.target)}>{children}</AnimationTargetContext>
    </SessionStoreContext>
  )
}

/** Returns `value`, unless `choose` prefers the value that is on screen. */
export function useValueOnScreen<Value>(value: Value, choose: (onScreen: Value) => Value): Value {
  const onScreen = useRef(value)
  // oxlint-disable-next-line react/refs -- only a commit writes this ref, and state would cost a second render
  const chosen = choose(onScreen.current)
  useLayoutEffect(() => {
    onScreen.current = chosen
  })
  return chosen
}

/** Renders the steps between the moves of an animation in time slices, and any other change at once. */
export function BackgroundRenderer({ children }: { children: ReactNode }) {
  const run = useShownRun()
  const { onCommit } = useBackgroundRender()
  // Each slice of a recording would restart the render, so it might never end.
  const canWait = onCommit !== undefined && !run.session.opened?.isRecording
  const isRendered = useDeferredValue(run) === run
  const shown = useValueOnScreen(run, (onScreen) => (canWait && !isRendered ? onScreen : run))
  useLayoutEffect(registerBackgroundRenderer, [])
  useLayoutEffect(() => {
    if (onCommit !== undefined && shown === run) finishBackgroundRender()
  })
  return <ShownRunProvider run={shown}>{children}</ShownRunProvider>
}
