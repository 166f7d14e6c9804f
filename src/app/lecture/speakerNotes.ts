import type { Scenario, ScenarioKeyStep } from '../../engine/scenario/scenario.ts'
import { hasSameKeyStepsAsBuiltIn } from '../../store/loading/builtInScenarios.ts'

export const withoutNotes = <KeyStep extends ScenarioKeyStep>(beats: readonly KeyStep[]) =>
  beats.map((keyStep) => ({ ...keyStep, notes: undefined }))

export const withoutNotesInScenario = (scenario: Scenario): Scenario =>
  scenario.beats ? { ...scenario, beats: withoutNotes(scenario.beats) } : scenario

/** Whether a link to a run of this scenario would contain speaker notes. It omits key steps that are built in. */
export const hasNotesInLink = (scenario: Scenario): boolean =>
  scenario.beats?.some(({ notes }) => notes !== undefined) === true && !hasSameKeyStepsAsBuiltIn(scenario)
