import { useEffect, useEffectEvent, useMemo } from 'react'
import { SceneCache } from '../../scene/SceneCache.ts'
import type { SceneInput } from '../../scene/sceneInput.ts'
import { isOnClock, useClock } from '../../store/clock/clockState.ts'
import { useTargetKeyStep } from '../../store/player/atCursor.ts'
import { usePlayer } from '../../store/player/player.ts'
import { whenAnimationEnds } from '../../store/player/stepAnimation.ts'
import { listUpcomingRuns, type UpcomingRun } from '../../store/player/upcomingRuns.ts'
import { getRunOfMainSession, useSession } from '../../store/session/session.ts'
import { whenIdle } from '../../store/whenIdle.ts'
import { predictSceneInput } from './useSceneInput.ts'
import type { StageState } from './useStage.ts'

/** Enough for the moves to the next key step, and for those that led to the current one. */
const MAX_SCENES = 24
/** A scene of a larger run takes so long that it could delay a key press, and a cache of them would be large. */
const [MAX_NODES, MAX_STEPS] = [64, 2000]
/** A user who presses faster than this is skipping steps, and would only interrupt the preparation. */
const MIN_PAUSE_ms = 200

/** Calls a lab's scene function. While the user reads, it builds the scenes that the next key press can show. */
export function useScene<Input extends Pick<SceneInput, 'recording'>, Extras extends readonly unknown[], Scene>(
  stage: Pick<StageState, 'size' | 'toggleOptions' | 'chosen'>,
  build: (input: Input, ...extras: Extras) => Scene,
  input: Input,
  ...extras: Extras
): Scene {
  const { recording } = input
  const { length } = recording
  const isRecording = useSession(({ opened }) => opened?.isRecording)
  const isSmall = !isRecording && length <= MAX_STEPS && recording.addressesAt(length).length <= MAX_NODES
  // biome-ignore lint/correctness/useExhaustiveDependencies: an equal input can have a recording that has grown
  const cache = useMemo(() => new SceneCache(isSmall ? MAX_SCENES : 1), [recording, length, isSmall]) // oxlint-disable-line react-hooks/exhaustive-deps
  const isPlayedByClock = useClock(isOnClock)
  const isAtRest = useTargetKeyStep() === undefined && !isPlayedByClock
  const prepare = useEffectEvent((run: UpcomingRun) =>
    cache.get(build, { ...input, ...predictSceneInput(run, stage) }, ...extras),
  )
  useEffect(() => {
    const opened = getRunOfMainSession()
    // The keys step only the main run.
    if (!isSmall || !isAtRest || !stage.size?.width || opened?.recording !== input.recording) return
    let isWanted = true
    const prepareAll = async () => {
      await whenAnimationEnds()
      for (const run of isWanted ? listUpcomingRuns(opened, usePlayer.getState().steppingMode) : []) {
        await whenIdle()
        if (isWanted) prepare(run)
      }
    }
    const timer = setTimeout(() => void prepareAll(), MIN_PAUSE_ms)
    return () => {
      isWanted = false
      clearTimeout(timer)
    }
  }, [input, isSmall, isAtRest, stage.size])
  return cache.get(build, input, ...extras)
}
