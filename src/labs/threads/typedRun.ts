import type { ThreadsAction, ThreadsConfig } from '../../protocols/threads/config.ts'
import type { ThreadsNodeState } from '../../protocols/threads/state.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type ThreadsRun = LoadedRun<ThreadsNodeState, ThreadsConfig, ThreadsAction>

export const useThreadsRun = () => useTypedLabRun<ThreadsNodeState, ThreadsConfig, ThreadsAction>('threads')
export const useThreadsScenario = () => useTypedLabScenario<ThreadsConfig, ThreadsAction>('threads')
export const editThreadsScenario = editScenario<ThreadsConfig, ThreadsAction>
