import { recordingStepLimit } from '../../../engine/record/recordingStepLimit.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { getLoadedProtocol } from '../../../narration/registry.ts'
import { BranchTree } from '../../../store/session/branchTree.ts'
import { recordRunIncrementally } from '../../../store/session/recordInSlices.ts'
import { prepareScenarioOfLectureStop } from '../loadScenarioOfLectureStop.ts'

/** Runs a stop's scenario without showing it. After `signal` aborts, the promise may never settle. */
export async function recordLectureStop(source: string | Scenario, signal: AbortSignal) {
  const prepared = await prepareScenarioOfLectureStop(source, { isPreview: true })
  const { scenario } = prepared
  signal.throwIfAborted()
  const protocol = getLoadedProtocol(scenario.lab)
  const tree = BranchTree.of(protocol, scenario)
  const recorder = tree.recorder(0)
  await new Promise<void>((resolve, onError) => {
    const onProgress = (inProgress: boolean) => inProgress || resolve()
    signal.addEventListener(
      'abort',
      recordRunIncrementally(recorder, recordingStepLimit(protocol), { onProgress, onError }),
    )
  })
  return { scenario, protocol, recording: recorder.recording, prepared, tree }
}
