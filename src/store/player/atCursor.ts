import { useMemo, useSyncExternalStore } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { combineReadOnlyStores } from '../runStore.ts'
import type { LoadedRun } from '../session/openRun.ts'
import { useSessionStore } from '../session/session.ts'
import type { PlayerPosition } from './keyStepDisplay.ts'
import { type AnimationTarget, usePlayer } from './player.ts'

/**
 * Selects a value from the run at the cursor, and renders the component again only when that value changes. So `select`
 * must return a primitive or a cached object. The result is undefined while no run is open.
 */
export function useAtCursor<Selected>(
  select: (opened: LoadedRun, player: PlayerPosition & AnimationTarget) => Selected,
): Selected | undefined {
  const session = useSessionStore()
  const run = useMemo(
    () =>
      combineReadOnlyStores(
        [session, usePlayer],
        () => [session.getState()],
        ({ opened }) => opened,
      ),
    [session],
  )
  const getSelected = () => {
    const opened = run.getState()
    return opened && select(opened, usePlayer.getState())
  }
  return useSyncExternalStore(run.subscribe, getSelected, getSelected)
}

export const useAnimationTarget = (): AnimationTarget =>
  usePlayer(useShallow(({ targetStep, targetKeyStep }) => ({ targetStep, targetKeyStep })))

export const useTargetStep = (): number | undefined => usePlayer(({ targetStep }) => targetStep)

export const useTargetKeyStep = (): number | undefined => usePlayer(({ targetKeyStep }) => targetKeyStep)
