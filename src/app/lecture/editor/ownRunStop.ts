import type { LectureStopWithOptionalId } from '../../../engine/lecture/lectureIds.ts'
import { type LectureKeyStep, toLectureKeyStep } from '../../../engine/lecture/lectureKeyStep.ts'
import { formatErrorLines } from '../../../engine/scenario/createExpectedGotError.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { readScenario } from '../../../loading/readScenario.ts'
import type { ScenarioDocument } from '../../../problems/system.ts'
import { narrationBeforeFirstStep } from '../../../scene/caption.ts'
import { narrationToHeadline } from './model/headlineMarkup.ts'

/** Returns the key steps for a scenario's stop. If the scenario has none, the stop shows only the start of the run. */
export function listKeyStepsForStop(scenario: Scenario): LectureKeyStep[] {
  if (scenario.beats?.length) return scenario.beats.map(toLectureKeyStep)
  return [{ kind: 'plain', at: 'start', claim: narrationToHeadline([narrationBeforeFirstStep(scenario)]), check: [] }]
}

/** Creates a stop that contains its scenario. Throws an error with a message for the user. */
export async function createOwnRunStop(document: ScenarioDocument): Promise<LectureStopWithOptionalId> {
  const read = await readScenario(JSON.stringify(document))
  if (!read.ok) throw new Error(formatErrorLines(read.errors).join(' '))
  const { beats: _beats, ...scenario } = read.scenario
  return { kind: 'run', title: scenario.title, scenario, beats: listKeyStepsForStop(read.scenario) }
}
