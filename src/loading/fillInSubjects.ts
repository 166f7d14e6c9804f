import type { LectureStop } from '../engine/lecture/lecture.ts'
import { markSubjectsAsGuessed, withoutGuessedSubjects } from '../engine/scenario/guessedSubjects.ts'
import type { Scenario, ScenarioKeyStep } from '../engine/scenario/scenario.ts'
import { isEmptyRecord } from '../engine/text/collections.ts'
import { findSubjectsOfHeadline } from '../narration/story/subjectsOfHeadline.ts'

/** A figure never reads a headline, so a key step whose author lists no subjects gets those that its headline names. */
function fillInSubjects<KeyStep extends ScenarioKeyStep>(lab: string, keyStep: KeyStep): KeyStep {
  const written = withoutGuessedSubjects(keyStep)
  const named = written.subjects ? undefined : findSubjectsOfHeadline(lab, written.claim)
  return named && !isEmptyRecord(named) ? { ...written, subjects: markSubjectsAsGuessed(named) } : written
}

export function fillInSubjectsOfScenario(scenario: Scenario): Scenario {
  const { lab, beats } = scenario
  return beats ? { ...scenario, beats: beats.map((keyStep) => fillInSubjects(lab, keyStep)) } : scenario
}

export function fillInSubjectsOfStop(stop: LectureStop): LectureStop {
  if (stop.kind !== 'run') return stop
  // The name of a built-in scenario starts with its lab.
  const lab = typeof stop.scenario === 'string' ? stop.scenario.replace(/-.*/, '') : stop.scenario.lab
  return { ...stop, beats: stop.beats.map((keyStep) => fillInSubjects(lab, keyStep)) }
}
