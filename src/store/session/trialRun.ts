import { Recorder } from '../../engine/record/recorder.ts'
import type { Recording } from '../../engine/record/recording.ts'
import { recordingStepLimit } from '../../engine/record/recordingStepLimit.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import { recordRunIncrementally } from './recordInSlices.ts'

/**
 * Records a scenario without showing it, in short time slices so that the user can keep typing. Rejects if the user's
 * code throws an error. Never settles after an abort.
 */
export function recordRunInBackground(scenario: Scenario, signal: AbortSignal): Promise<Recording> {
  return new Promise((resolve, reject) => {
    const protocol = getLoadedProtocol(scenario.lab)
    const recorder = new Recorder(protocol, scenario)
    const stop = recordRunIncrementally(recorder, recordingStepLimit(protocol), {
      onProgress: (inProgress) => inProgress || resolve(recorder.recording),
      onError: reject,
    })
    signal.addEventListener('abort', stop)
  })
}
