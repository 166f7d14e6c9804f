import { addNumbersToRepeatedMilestones, createRepeatedLabelSuffixer } from '../engine/record/milestoneNames.ts'
import { Recorder } from '../engine/record/recorder.ts'
import { recordingStepLimit } from '../engine/record/recordingStepLimit.ts'
import { remapUserActionsByEventName } from '../engine/run/realignActions.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { getLoadedProtocol } from '../narration/registry.ts'
import { formatOldMilestoneLabel, getFirstReleaseMilestoneLabels } from './releasedLabels.ts'

/** How long to record before the page gets a chance to draw. */
const TIME_SLICE_ms = 30

/**
 * Maps milestone labels of the first release to today's milestone ids. An id cannot be computed from the label alone,
 * so this function records the run until it has seen all `wanted` labels.
 */
export async function findMilestoneIdsForOldLabels(
  scenario: Scenario,
  wanted: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const ids = new Map<string, string>()
  const labels = getFirstReleaseMilestoneLabels(scenario)
  // A lab that was added after the first release has no table of old labels. In such a lab, only a label that ends in a
  // number in parentheses, such as "again (2)", needs to be converted.
  if (labels === undefined && !wanted.some((label) => label.endsWith(')'))) return ids
  const protocol = getLoadedProtocol(scenario.lab)
  const numberLabel = createRepeatedLabelSuffixer()
  try {
    const recorder = new Recorder(protocol, remapUserActionsByEventName(protocol, scenario).scenario)
    const { recording } = recorder
    let sliceStart = performance.now()
    while (!wanted.every((label) => ids.has(label)) && recording.length < recordingStepLimit(protocol)) {
      const known = recording.milestones.length
      if (recorder.advance(1)) break
      for (const { kind, args, id } of addNumbersToRepeatedMilestones(recording.milestones).slice(known)) {
        const label = kind === 'mark' ? String(args[0]) : formatOldMilestoneLabel(labels?.[kind], args)
        const numbered = label && numberLabel(label)
        if (numbered && wanted.includes(numbered)) ids.set(numbered, id)
      }
      if (performance.now() - sliceStart < TIME_SLICE_ms) continue
      await new Promise((resume) => setTimeout(resume))
      sliceStart = performance.now()
    }
  } catch {
    // Ignore the error here. It occurs again when the scenario is run, and is reported then.
  }
  return ids
}
