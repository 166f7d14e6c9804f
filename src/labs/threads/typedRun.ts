import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { ThreadsConfig } from '../../protocols/threads/config.ts'
import type { ThreadsNodeState } from '../../protocols/threads/state.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type ThreadsScenario = Scenario<ThreadsConfig>
export type ThreadsRun = LoadedRun<ThreadsNodeState, ThreadsConfig>

export const useThreadsRun = () => useTypedLabRun<ThreadsNodeState, ThreadsConfig>('threads')
export const useThreadsScenario = () => useTypedLabScenario<ThreadsConfig>('threads')
export const editThreadsScenario = editScenario<ThreadsConfig>
