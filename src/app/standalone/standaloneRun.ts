import { type Scenario, toScenarioDocument } from '../../engine/scenario/scenario.ts'
import type { SteppingMode } from '../../store/player/stops.ts'
import { readContent, withContent, withoutPart } from './singleFileHtml.ts'

/** The run data stored in an exported HTML file. */
export interface StandaloneRun {
  /** The scenario, in the format of a scenario file. */
  readonly scenario: Omit<Scenario, 'files'>
  /** The contents of the input files that the scenario refers to. */
  readonly files?: Scenario['files']
  /** The step at which the run opens. */
  readonly step: number
  /** Whether a key press advances by one message or by one key step. */
  readonly pace: SteppingMode
}

/** Returns the single file with a run, which it shows as an embedded page does. */
export function createStandaloneHtml(
  singleFileHtml: string,
  scenario: Scenario,
  step: number,
  pace: SteppingMode = 'events',
): string {
  // Drop `basedOn`, because the exported page cannot load the original scenario file.
  const { basedOn: _, ...document } = toScenarioDocument(scenario)
  const run: StandaloneRun = { scenario: document, files: scenario.files, step, pace }
  return withContent(
    withoutPart(withoutPart(singleFileHtml, 'manual'), 'assignments').replace('<html', '<html data-embed'),
    'run',
    scenario.title,
    run,
  )
}

/** Returns the run stored in this page, or undefined if there is none. */
export function readStandaloneRun(): StandaloneRun | undefined {
  const text = readContent('run')
  return text ? (JSON.parse(text) as StandaloneRun) : undefined
}
