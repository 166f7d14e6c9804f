import { useMemo } from 'react'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { SceneInput } from '../../scene/sceneInput.ts'
import { isOnClock, useClock } from '../../store/clock/clockState.ts'
import { useAnimationTarget } from '../../store/player/atCursor.ts'
import {
  applyViewTogglesOfKeyStep,
  findTogglesOfScreen,
  rewindRunToShowMessageInFlight,
  showsMessageInFlight,
} from '../../store/player/keyStepDisplay.ts'
import { usePlayer, useSteppingMode } from '../../store/player/player.ts'
import { describeRunForScene } from '../../store/player/sceneOfRun.ts'
import type { UpcomingRun } from '../../store/player/upcomingRuns.ts'
import { useCurrentLectureStopStore, useLectureTask } from '../../store/presentedStop.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { mainView } from '../../store/view.ts'
import { findSelectedNode } from '../hooks/useSelectedNode.ts'
import { usePermissions } from '../page/usePermissions.ts'
import { resolveToggles, type StageState } from './useStage.ts'

/**
 * Collects the input of a lab's scene function. The result changes only if one of its parts does.
 *
 * @param frame the frame to draw, if it is not the run's current frame.
 */
export function useSceneInput<State, Config, Toggle extends string, Action extends ScenarioAction = ScenarioAction>(
  opened: LoadedRun<State, Config, Action>,
  { area, chosen, selected, toggles }: StageState<Toggle>,
  frame = opened.frame,
): SceneInput<State, Config, Toggle | 'table', Action> {
  const steppingMode = useSteppingMode()
  const target = useAnimationTarget()
  const task = useLectureTask()
  const permissions = usePermissions()
  const isPlayedByClock = useClock(isOnClock)
  return useMemo(() => {
    const run = describeRunForScene(opened, { steppingMode, ...target }, task, isPlayedByClock)
    return { ...run, ...area, ...permissions, frame, chosen, selected, toggles }
  }, [opened, steppingMode, target, task, isPlayedByClock, area, permissions, frame, chosen, selected, toggles])
}

/** Returns the parts of the input that depend on the step. A wrong guess only wastes a prepared scene. */
export function predictSceneInput(
  { opened, ...target }: UpcomingRun,
  { toggleOptions, chosen }: Pick<StageState, 'toggleOptions' | 'chosen'>,
): Partial<SceneInput> {
  const player = { steppingMode: usePlayer.getState().steppingMode, ...target }
  const drawn = showsMessageInFlight(opened, player) ? rewindRunToShowMessageInFlight(opened) : opened
  const view = applyViewTogglesOfKeyStep(
    { ...mainView.getState(), switchesChangedAtStep: [] },
    findTogglesOfScreen(opened, player),
  )
  return {
    ...describeRunForScene(drawn, player, useCurrentLectureStopStore.getState().task),
    selected: findSelectedNode(drawn.frame, chosen),
    toggles: resolveToggles(toggleOptions, view.toggles),
  }
}
