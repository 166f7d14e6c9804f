import { useEffect, useState } from 'react'
import { recordingStepLimit } from '../../engine/record/recordingStepLimit.ts'
import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import type { Lab, LabViews, LabWithContents } from '../../labs/lab.ts'
import { findLabById, LABS } from '../../labs/registry.ts'
import { assertScenarioFitsInBrowser } from '../../loading/pageLimits.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { recordRunIncrementally } from '../../store/session/recordInSlices.ts'
import { resolveLink } from '../../store/url/resolveLink.ts'
import { type LinkOpeningError, loadLinkTarget } from '../routing/linkTarget.ts'
import { loadLabViews, loadLabWithContents } from '../shell/labLoaders.ts'
import type { ComparedRun } from './runPairing.ts'

/** One of the two compared runs, together with its recording and the UI components of its lab. */
export interface LoadedComparedRun extends ComparedRun {
  readonly lab: LabWithContents
  readonly views: LabViews
  /** The run at the step that its link specifies. */
  readonly opened: LoadedRun
}

export interface ComparedRunLoadState {
  /** The most recently recorded run. It stays on screen until the next one is ready. */
  readonly side?: LoadedComparedRun
  readonly error?: LinkOpeningError
  /** Present while the run is being recorded. `stop` ends the recording and uses the steps recorded so far. */
  readonly progress?: { readonly steps: number; stop(): void }
}

/** Loads and records the run of a link, independently of the session. */
export function useLoadedComparedRun(path: string): ComparedRunLoadState {
  const [load, setLoad] = useState<ComparedRunLoadState>({})
  useEffect(() => {
    const controller = new AbortController()
    const update = (changes: ComparedRunLoadState) => {
      if (!controller.signal.aborted) setLoad(({ side }) => ({ side, ...changes }))
    }
    loadSide(path, controller.signal, update).then(update, (error: unknown) =>
      update({ error: { title: 'Could not show this run', lines: [thrownErrorMessage(error)] } }),
    )
    return () => controller.abort()
  }, [path])
  return load
}

async function loadSide(
  path: string,
  signal: AbortSignal,
  update: (changes: ComparedRunLoadState) => void,
): Promise<ComparedRunLoadState> {
  const target = await loadLinkTarget(path, LABS)
  if ('title' in target) return { error: target }
  const { link, source } = target
  const protocol = getLoadedProtocol(target.scenario.lab)
  const named = findLabById(protocol.lab) as Lab
  const [lab, views, place] = await Promise.all([
    loadLabWithContents(named),
    loadLabViews(named),
    resolveLink(link, target.scenario, source.builtIn),
  ])
  if ('kind' in place) return { error: place }
  signal.throwIfAborted()
  const { scenario } = place.tree.branch(place.branch)
  assertScenarioFitsInBrowser(protocol, scenario)
  const recorder = place.tree.recorder(place.branch)
  const { recording } = recorder
  await new Promise<void>((done, failed) => {
    const stop = () => {
      cancel()
      done()
    }
    const cancel = recordRunIncrementally(recorder, recordingStepLimit(protocol), {
      onProgress: (isRecording) => (isRecording ? update({ progress: { steps: recording.length, stop } }) : done()),
      onError: failed,
    })
    signal.addEventListener('abort', stop)
  })
  const { length } = recording
  const cursor = Math.min(place.cursor, length)
  const shown = { length, cursor, frame: recording.frame(cursor), listing: protocol.listing(scenario) }
  const opened = { ...place, ...shown, scenario: target.scenario, source, protocol, recording, isRecording: false }
  return { side: { lab, views, protocol, scenario, recording, opened } }
}
