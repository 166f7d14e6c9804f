import { type ReactNode, Suspense, startTransition, use, useEffect, useEffectEvent, useMemo } from 'react'
import { createRoot, type Root } from 'react-dom/client'
import { SceneCache } from '../../scene/SceneCache.ts'
import { useSteppingMode } from '../../store/player/player.ts'
import { type ShownRun, ShownRunProvider, useShownRun } from '../../store/player/shownRun.tsx'
import { whenAnimationEnds } from '../../store/player/stepAnimation.ts'
import { listUpcomingRuns } from '../../store/player/upcomingRuns.ts'
import { whenIdle } from '../../store/whenIdle.ts'
import { type PreparedScenes, PreparedScenesContext, UnseenStageSizeContext } from '../../ui/stage/useScene.ts'

/** Enough for the moves to the next key step, and for those that led to the current one. */
const MAX_SCENES = 24
/** A scene of a larger run takes so long that it could delay a key press, and a cache of them would be large. */
const [MAX_NODES, MAX_STEPS] = [64, 2000]
/** A user who presses faster than this is skipping steps, and would only interrupt the preparation. */
const MIN_PAUSE_ms = 200

/**
 * While the user reads, renders its children for the steps that the next key press can show, and discards the result.
 * Their scenes are then cached and their code is compiled. The children must not need a context from above.
 */
export function NextStepsPreparer({ children }: { children: ReactNode }) {
  const run = useShownRun()
  const mode = useSteppingMode()
  const { recording, length = 0, isRecording } = run.session.opened ?? {}
  const scenes = useMemo((): PreparedScenes | undefined => {
    const isSmall =
      recording && !isRecording && length <= MAX_STEPS && recording.addressesAt(length).length <= MAX_NODES
    return isSmall ? { cache: new SceneCache(MAX_SCENES) } : undefined
  }, [recording, length, isRecording])
  const page = useMemo(
    () => <PreparedScenesContext value={scenes}>{children}</PreparedScenesContext>,
    [scenes, children],
  )
  useEffect(() => {
    if (scenes === undefined || run.target.targetKeyStep !== undefined) return
    const controller = new AbortController()
    const prepare = () => {
      const unseen = <UnseenStageSizeContext value={scenes.size}>{page}</UnseenStageSizeContext>
      if (scenes.size?.width) void renderUnseen(unseen, () => listUpcomingRuns(run, mode), controller.signal)
    }
    const timer = setTimeout(prepare, MIN_PAUSE_ms)
    return () => {
      clearTimeout(timer)
      controller.abort()
    }
  }, [scenes, page, run, mode])
  return page
}

/** A root of its own keeps these renders and their errors apart from the visible page. */
let root: Root | undefined
let renderCount = 0

async function renderUnseen(page: ReactNode, listRuns: () => readonly ShownRun[], signal: AbortSignal): Promise<void> {
  await whenAnimationEnds()
  if (signal.aborted) return
  // The visible page reports an error if the user reaches that step.
  root ??= createRoot(document.createElement('div'), { onUncaughtError: () => {} })
  const render = (content: ReactNode) => startTransition(() => root?.render(content))
  signal.addEventListener('abort', () => render(null))
  for (const run of listRuns()) {
    await whenIdle()
    if (signal.aborted) return
    await new Promise<void>((resolve) =>
      render(
        <DiscardedRender key={++renderCount} onDone={resolve} never={new Promise(() => {})}>
          <ShownRunProvider run={run}>{page}</ShownRunProvider>
        </DiscardedRender>,
      ),
    )
  }
}

/** Renders its children and then suspends, so React commits none of their elements and runs none of their effects. */
function DiscardedRender(props: { children: ReactNode; never: Promise<ReactNode>; onDone: () => void }) {
  const onDone = useEffectEvent(props.onDone)
  useEffect(() => onDone(), [])
  return (
    <Suspense>
      {props.children}
      <Suspend until={props.never} />
    </Suspense>
  )
}

const Suspend = ({ until }: { until: Promise<ReactNode> }) => use(until)
