import { addNumbersToRepeatedMilestones, createDuplicateLabelNumberer } from '../engine/record/milestoneNames.ts'
import { Recorder } from '../engine/record/recorder.ts'
import { recordingStepLimit } from '../engine/record/recordingStepLimit.ts'
import { remapUserActionsByEventName } from '../engine/run/realignActions.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { getLoadedProtocol } from '../narration/registry.ts'
import { releasedLabelsOf } from './releasedLabels.ts'

/** How long to record before the page gets a chance to draw. */
const TIME_SLICE_ms = 30

/**
 * Maps labels of the first release to the ids of their milestones. A label omits some arguments of its milestone, so
 * this function records the run until all `wanted` labels have occurred.
 */
export async function findIdsOfReleasedLabels(
  scenario: Scenario,
  wanted: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const ids = new Map<string, string>()
  const labels = releasedLabelsOf(scenario)
  // In a newer lab, the only label that can differ from its id is that of a repeated mark, such as "again (2)".
  if (labels === undefined && !wanted.some((label) => label.endsWith(')'))) return ids
  const protocol = getLoadedProtocol(scenario.lab)
  const numberLabel = createDuplicateLabelNumberer()
  try {
    const recorder = new Recorder(protocol, remapUserActionsByEventName(protocol, scenario).scenario)
    const { recording } = recorder
    let sliceStart = performance.now()
    while (!wanted.every((label) => ids.has(label)) && recording.length < recordingStepLimit(protocol)) {
      const known = recording.milestones.length
      if (recorder.advance(1)) break
      for (const { kind, args, id } of addNumbersToRepeatedMilestones(recording.milestones).slice(known)) {
        const label = kind === 'mark' ? String(args[0]) : labels?.[kind]?.(...(args as never[]))
        const numbered = label && numberLabel(label)
        if (numbered && wanted.includes(numbered)) ids.set(numbered, id)
      }
      if (performance.now() - sliceStart < TIME_SLICE_ms) continue
      await new Promise((resume) => setTimeout(resume))
      sliceStart = performance.now()
    }
  } catch {
    // The real run fails at the same step, and reports the error.
  }
  return ids
}
