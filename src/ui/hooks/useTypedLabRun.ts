import { useMemo } from 'react'
import type { Frame } from '../../engine/record/frame.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useSession } from '../../store/session/session.ts'

/** An open run with the node state and configuration types of its lab. */
export interface RunWithLabTypes<State, Config> extends LoadedRun {
  readonly frame: Frame<State>
  readonly config: Config
}

/** Returns the open run. If `lab` is given, returns undefined for a run of another lab. */
export function useTypedLabRun<State, Config = unknown>(lab?: string): RunWithLabTypes<State, Config> | undefined {
  const opened = useSession((session) => session.opened)
  return useMemo(() => {
    if (opened === undefined || (lab !== undefined && opened.scenario.lab !== lab)) return undefined
    return { ...opened, frame: opened.frame as Frame<State>, config: opened.scenario.config as Config }
  }, [opened, lab])
}
