import { Suspense, useEffect, useRef } from 'react'
import { create } from 'zustand'
import type { MapReduceScenario } from '../../../protocols/mapreduce/config.ts'
import { prerecordedJobOf } from '../../../protocols/mapreduce/recorded/schema.ts'
import { pausePlayback } from '../../../store/player/player.ts'
import { lazyComponent } from '../../../ui/lazyComponent.ts'

// Loaded on demand, because most visitors never open the editor.
export const LazyJobEditorDialog = lazyComponent(async () => (await import('./JobEditorDialog.tsx')).JobEditorDialog)

const useRequest = create<'closed' | 'edit' | 'run'>()(() => 'closed')
const close = (): void => useRequest.setState('closed')

/** Opens the job editor from outside the figure, such as from the Try it tab. With `run`, it also runs the draft. */
export function openJobEditor(request: 'edit' | 'run'): void {
  pausePlayback()
  useRequest.setState(request)
}

/** Shows the job editor after a call of `openJobEditor`. */
export function OnDemandJobEditor() {
  const request = useRequest()
  const isMounted = useRef(false)
  useEffect(() => {
    isMounted.current = true
    return () => {
      isMounted.current = false
      // In development, React unmounts a new component once and mounts it again. That must not cancel the request.
      queueMicrotask(() => isMounted.current || close())
    }
  }, [])
  return (
    <Suspense>
      {request !== 'closed' && <LazyJobEditorDialog runsAtOnce={request === 'run'} onClose={close} />}
    </Suspense>
  )
}

/** Whether the job editor can change the scenario's job. It cannot run the commands of `clusterscope streaming`. */
export function isJobEditable({ config, goal }: MapReduceScenario): boolean {
  const recorded = prerecordedJobOf(config)
  return (
    config.input !== undefined &&
    goal === undefined &&
    (recorded === undefined || (recorded.python ?? recorded.program) !== undefined)
  )
}
