import { type Scenario, toScenarioDocument } from '../../engine/scenario/scenario.ts'
import type { SteppingMode } from '../../store/player/stops.ts'
import { escapeHtmlText, toScriptSafeJson } from './htmlEscaping.ts'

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

/** The opening tag of the element that holds the run data. The element is empty in `player.html`. */
const RUN_SCRIPT_TAG = '<script type="application/json" id="run">'

/**
 * Returns a single HTML page that contains the player and a run.
 *
 * @param playerHtml the contents of `player.html`.
 */
export function createStandaloneHtml(
  playerHtml: string,
  scenario: Scenario,
  step: number,
  pace: SteppingMode = 'events',
): string {
  // Drop `basedOn`, because the exported page cannot load the original scenario file.
  const { basedOn: _, ...document } = toScenarioDocument(scenario)
  const run: StandaloneRun = { scenario: document, files: scenario.files, step, pace }
  const title = escapeHtmlText(scenario.title)
  return playerHtml
    .replace(/(?<=<title>)[^<]*/, () => title || 'Clusterscope')
    .replace(RUN_SCRIPT_TAG, () => RUN_SCRIPT_TAG + toScriptSafeJson(run))
}

/** Returns the run stored in this page, or undefined if there is none. */
export function readStandaloneRun(): StandaloneRun | undefined {
  const text = document.getElementById('run')?.textContent
  return text ? (JSON.parse(text) as StandaloneRun) : undefined
}
