import { useMemo } from 'react'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { SceneInput } from '../../scene/sceneInput.ts'
import { useSteppingMode } from '../../store/player/player.ts'
import { describeRunForScene } from '../../store/player/sceneOfRun.ts'
import { useAnimationTarget } from '../../store/player/shownRun.tsx'
import { useLectureTask } from '../../store/presentedStop.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useRunSummaryAvailability } from '../../store/summary.ts'
import { usePermissions } from '../page/usePermissions.ts'
import type { StageState } from './useStage.ts'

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
  const hasSummary = useRunSummaryAvailability(({ isAvailable }) => isAvailable) && permissions.canInspect
  return useMemo(() => {
    const run = describeRunForScene(opened, { steppingMode, ...target }, task)
    return { ...run, ...area, ...permissions, hasSummary, frame, chosen, selected, toggles }
  }, [opened, steppingMode, target, task, area, permissions, hasSummary, frame, chosen, selected, toggles])
}
