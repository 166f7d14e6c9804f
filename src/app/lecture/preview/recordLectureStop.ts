import { Recorder } from '../../../engine/record/recorder.ts'
import { recordingStepLimit } from '../../../engine/record/recordingStepLimit.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { getLoadedProtocol } from '../../../narration/registry.ts'
import { recordRunIncrementally } from '../../../store/session/recordInSlices.ts'
import { loadScenarioOfLectureStop } from '../loadScenarioOfLectureStop.ts'

/** Runs a stop's scenario without showing it. After `signal` aborts, the promise may never settle. */
export async function recordLectureStop(source: string | Scenario, signal: AbortSignal) {
  const scenario = await loadScenarioOfLectureStop(source, { isPreview: true })
  signal.throwIfAborted()
  const protocol = getLoadedProtocol(scenario.lab)
  const recorder = new Recorder(protocol, scenario)
  await new Promise<void>((resolve, onError) => {
    const onProgress = (inProgress: boolean) => inProgress || resolve()
    signal.addEventListener(
      'abort',
      recordRunIncrementally(recorder, recordingStepLimit(protocol), { onProgress, onError }),
    )
  })
  return { scenario, protocol, recording: recorder.recording }
}
