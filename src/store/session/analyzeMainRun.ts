import { useEffect } from 'react'
import type { Recording } from '../../engine/record/recording.ts'
import type { RunAnalysis } from '../../narration/causes/runAnalysis.ts'
import { isEmbeddedWithAllMessages } from '../embedded.ts'
import { showLoadErrorNotice } from '../notices.ts'
import { keyStepsOfRun } from '../player/keySteps.ts'
import { useStoreSelector } from '../runStore.ts'
import { canStartWorkers } from '../worker/runWorkerTask.ts'
import { analyzeInWorker } from './analyzeInWorker.ts'
import { askedMeasureOf } from './askedQuestion.ts'
import { analysisOf, conclusionOf, outcomeReportOf, storeAnalysis, untestedRunOf } from './conclusionOf.ts'
import { finishedRunOf } from './finishedRunOf.ts'
import type { LoadedRun } from './openRun.ts'
import { isOwnSystem } from './ownSystem.ts'
import { getRunOfMainSession, mainSession } from './session.ts'

const isFinished = ({ recording, isRecording }: LoadedRun): boolean => recording.complete && !isRecording

/** Whether the last headline is a conclusion whose causes are not known yet. */
function awaitsCauses(opened: LoadedRun): boolean {
  if (!isFinished(opened) || isEmbeddedWithAllMessages || isOwnSystem(opened) || analysisOf(opened)) return false
  const conclusion = keyStepsOfRun(opened).at(-1)?.isDerived ? conclusionOf(opened) : undefined
  return conclusion !== undefined && !conclusion.awaitsUser && conclusion.kind !== 'userCodeFailed'
}

const awaitsNextChanges = (opened: LoadedRun): boolean => isFinished(opened) && !analysisOf(opened)?.next

async function analyze(opened: LoadedRun, askedMeasure: string | undefined, signal: AbortSignal): Promise<void> {
  const publish = (analysis: RunAnalysis) => {
    storeAnalysis(opened.recording, askedMeasure, analysis)
    // The frame stays the same, because a new frame would cancel the user's drag.
    mainSession.setState(({ opened: now }) => ({ opened: now && { ...now } }))
  }
  const { scenario, builtIn } = finishedRunOf(opened)
  const request = { scenario, builtIn, length: opened.recording.length, askedMeasure }
  const isDone = canStartWorkers && (await analyzeInWorker(request, publish, signal).catch(() => false))
  if (isDone || signal.aborted) return
  const slices = await import('./analyzeInSlices.ts').catch(() => void showLoadErrorNotice('the causes of this run'))
  // As in `guardStory`, the run stays on screen after an error, which is reported as uncaught.
  await slices
    ?.analyzeInSlices([opened.protocol, untestedRunOf(opened), askedMeasure], publish, signal)
    .catch((error: unknown) => reportError(error))
  if (!signal.aborted && awaitsNextChanges(opened))
    publish({ isTooLarge: false, ...outcomeReportOf(opened), next: { suggested: undefined, stuck: undefined } })
}

let current:
  | { readonly recording: Recording; readonly askedMeasure: string | undefined; readonly done: Promise<void> }
  | undefined

/** Resolves when the main run is analyzed, or when another run or question has replaced it. */
async function analyzeMainRun(): Promise<void> {
  const opened = getRunOfMainSession()
  if (opened === undefined || !awaitsNextChanges(opened)) return
  const [{ recording }, askedMeasure] = [opened, askedMeasureOf(opened)]
  if (current?.recording === recording && current.askedMeasure === askedMeasure) return current.done
  const controller = new AbortController()
  const stopWatching = mainSession.subscribe(({ opened: now }) => {
    if (now?.recording === recording && askedMeasureOf(now) === askedMeasure) return
    // If Undo returns to the replaced run, its analysis starts again.
    if (current === started) current = undefined
    controller.abort()
  })
  const started = {
    recording,
    askedMeasure,
    done: analyze(opened, askedMeasure, controller.signal).finally(stopWatching),
  }
  current = started
  return started.done
}

/** The analysis of a longer run could still be busy when the user acts. */
const MAX_STEPS_FOR_WARM_UP = 2000

/** Starts the worker and compiles its code, by an analysis of the unchanged run. Call it when a change is likely. */
export function warmUpAnalysis(): void {
  const length = getRunOfMainSession()?.length ?? Number.POSITIVE_INFINITY
  if (canStartWorkers && current === undefined && length <= MAX_STEPS_FOR_WARM_UP) void analyzeMainRun()
}

/** If the main run ends with a conclusion, resolves when that run is analyzed. */
export async function testCausesOfMainRun(): Promise<void> {
  const opened = getRunOfMainSession()
  if (opened && awaitsCauses(opened)) await analyzeMainRun()
}

function useAnalysisWhile(isAwaited: (opened: LoadedRun) => boolean): boolean {
  const waiting = useStoreSelector(mainSession, ({ opened }) =>
    opened && isAwaited(opened) ? opened.recording : undefined,
  )
  const askedMeasure = useStoreSelector(mainSession, ({ opened }) => opened && askedMeasureOf(opened))
  // biome-ignore lint/correctness/useExhaustiveDependencies: another question needs another analysis
  useEffect(() => {
    if (waiting) void analyzeMainRun()
  }, [waiting, askedMeasure])
  return waiting !== undefined
}

/** Tests the causes of the main run in the background. Returns whether its conclusion is still waiting for them. */
export const useCauseExperiments = (): boolean => useAnalysisWhile(awaitsCauses)

/** Analyzes the main run while `isNeeded`, even without a conclusion. Returns whether the analysis is incomplete. */
export const useRunAnalysis = (isNeeded: boolean): boolean =>
  useAnalysisWhile((opened) => isNeeded && awaitsNextChanges(opened))
