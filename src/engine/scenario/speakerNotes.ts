import type { Scenario, ScenarioKeyStep } from './scenario.ts'

export const withoutNotes = <KeyStep extends ScenarioKeyStep>(beats: readonly KeyStep[]): KeyStep[] =>
  beats.map((keyStep) => ({ ...keyStep, notes: undefined }))

export const withoutNotesInScenario = (scenario: Scenario): Scenario =>
  scenario.beats ? { ...scenario, beats: withoutNotes(scenario.beats) } : scenario
