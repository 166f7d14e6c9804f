import { markScenarioChangedAtStep, type Scenario } from '../engine/scenario/scenario.ts'
import { javaStringHash } from '../engine/text/javaStringHash.ts'

/**
 * Adds `changed_at_step` to a file in which an earlier release saved a changed run of a built-in scenario. Such a file
 * has the headlines of that release, and either `basedOn` or user actions with an `at_event` field. A file whose author
 * has rewritten a headline is left alone.
 */
export async function backfillChangedAtStepField(scenario: Scenario): Promise<Scenario> {
  const { actions, basedOn, beats, changed_at_step } = scenario
  const branchStep = actions.find(({ at_event }) => at_event !== undefined)?.at_step
  if (beats === undefined || changed_at_step !== undefined || (basedOn ?? branchStep) === undefined) return scenario
  // The file has one hash for each version of each lesson's headlines, from the releases that did not write the field.
  const { default: released } = await import('./releasedKeyStepHashes.json', { with: { type: 'json' } })
  const isInherited = released.includes(javaStringHash(beats.map(({ claim }) => claim).join('\n')))
  const step = basedOn === undefined && branchStep !== undefined ? branchStep + 1 : 0
  return isInherited ? markScenarioChangedAtStep(scenario, step) : scenario
}
