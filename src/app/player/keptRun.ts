import { documentOf, type Scenario } from '../../engine/scenario/scenario.ts'
import type { Pace } from '../../store/stops.ts'

/** What a page that stands alone has of its run. */
export interface KeptRun {
  /** As a scenario file has it. */
  readonly scenario: Omit<Scenario, 'files'>
  /** The texts of the files that it names. */
  readonly files?: Scenario['files']
  /** The step that it opens at. */
  readonly step: number
  /** How far one press goes. */
  readonly pace: Pace
}

/** The element that holds the run; without one, the player is empty. */
const RUN = '<script type="application/json" id="run">'

/**
 * The player with a run in it, as one page.
 *
 * @param player the text of `player.html`.
 */
export function pageWith(player: string, scenario: Scenario, step: number, pace: Pace = 'events'): string {
  // What it is based on is a file that nobody has beside the page.
  const { basedOn: _, ...document } = documentOf(scenario)
  const run: KeptRun = { scenario: document, files: scenario.files, step, pace }
  const title = scenario.title.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
  return player.replace(/(?<=<title>)[^<]*/, () => title || 'Clusterscope').replace(RUN, () => RUN + asData(run))
}

/** JSON that no part of a page can end, whatever texts are in it. */
const asData = (value: unknown) =>
  JSON.stringify(value).replace(/[<\u2028\u2029]/g, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`)

/** The run that the page holds; undefined where there is none. */
export function keptRun(): KeptRun | undefined {
  const text = document.getElementById('run')?.textContent
  return text ? (JSON.parse(text) as KeptRun) : undefined
}
