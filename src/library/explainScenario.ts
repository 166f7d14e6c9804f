import { unknownCheckPathWarnings } from '../engine/record/misspelledPaths.ts'
import { Recorder } from '../engine/record/recorder.ts'
import { recordingStepLimit } from '../engine/record/recordingStepLimit.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { formatWithSeparators } from '../engine/text/plural.ts'
import { getLoadedProtocol } from '../narration/registry.ts'
import { type ExplanationOfRun, explainRecordedRun } from '../narration/story/explainRun.ts'
import { InputError } from './inputError.ts'
import { loadScenarioFromText } from './loadScenario.ts'
import { readBundledTextFile } from './packageFiles.ts'
import { warnOfSkippedActions } from './skippedActionWarnings.ts'

/** Records a scenario and explains it. Throws an InputError if the run is longer than the page records. */
export async function explainScenario(scenario: Scenario): Promise<ExplanationOfRun> {
  const protocol = getLoadedProtocol(scenario.lab)
  const builtIn = await loadOriginal(scenario)
  const recorder = new Recorder(protocol, scenario)
  const limit = recordingStepLimit(protocol)
  if (!recorder.advance(limit + 1)) {
    const text = `The run has more than ${formatWithSeparators(limit)} steps, which is too long to explain.`
    throw new InputError([{ path: '', text }])
  }
  warnOfSkippedActions(recorder.skippedActions())
  // The key steps of a changed run may name things that only the original run has.
  if (scenario.changed_at_step === undefined)
    for (const warning of unknownCheckPathWarnings(protocol, scenario, recorder.recording)) console.error(warning)
  return explainRecordedRun(protocol, scenario, recorder.recording, builtIn)
}

async function loadOriginal({ basedOn }: Scenario): Promise<Scenario | undefined> {
  if (basedOn === undefined) return undefined
  const text = await readBundledTextFile(`scenarios/${basedOn}.json`).catch(() => undefined)
  if (text !== undefined) return loadScenarioFromText(text, { printsWarnings: false })
  console.error(`Warning: the built-in scenario ${basedOn} is not available, so the run is not compared with it.`)
  return undefined
}
