import type { Recording } from '../../../../engine/record/recording.ts'
import { readComparisonLinkPosition } from '../../../../loading/readLinkPosition.ts'
import { loadProtocol } from '../../../../narration/registry.ts'
import type { ChordScenario } from '../../../../protocols/chord/config.ts'
import type { ChordState } from '../../../../protocols/chord/messages.ts'
import { loadBuiltInScenario } from '../../../../store/loading/builtInScenarios.ts'
import type { ScenarioSource } from '../../../../store/session/openRun.ts'
import { formatLink, parseLink } from '../../../../store/url/link.ts'
import { CHORD_VARIANTS_PAGE_SCENARIOS } from './presets.ts'

const LAB = 'chord'

/** The scenario to compare, and its source. */
export interface VariantComparisonScenario {
  readonly scenario: ChordScenario
  readonly source: ScenarioSource
}

export type VariantScenarioLoadResult =
  | {
      readonly ok: true
      readonly chosen: VariantComparisonScenario
      readonly position: number
      /** The hash of the linked event. If it is set, it replaces `position`. */
      readonly event?: string
    }
  | { readonly ok: false; readonly title: string; readonly lines: readonly string[] }

/**
 * Parses the page's URL state, `SCENARIO/POSITION` as in a link to a step, and loads the scenario. The input is
 * untrusted. Without a scenario, loads the page's first preset.
 */
export async function loadVariantScenarioFromUrl(rest: string): Promise<VariantScenarioLoadResult> {
  try {
    await loadProtocol(LAB)
  } catch {
    return failure('The Chord topic could not be loaded', ['Check your connection, then reload the page.'])
  }
  if (rest === '') return loadVariantComparisonScenario(CHORD_VARIANTS_PAGE_SCENARIOS[0].name, 0)
  const parsed = parseLink(`/${LAB}/${rest}`)
  if (!parsed.ok) return failure(parsed.problem.title, parsed.problem.lines)
  const { scenario, cursor } = parsed.link
  if (scenario.kind === 'own') {
    const chosen = { scenario: scenario.scenario as ChordScenario, source: { builtIn: undefined } }
    return { ok: true, chosen, position: cursor }
  }
  const name = scenario.kind === 'builtIn' ? scenario.name : CHORD_VARIANTS_PAGE_SCENARIOS[0].name
  const opened = await loadVariantComparisonScenario(name, cursor)
  return opened.ok ? { ...opened, ...(await readComparisonLinkPosition(parsed.link, name)) } : opened
}

/** Loads a built-in scenario for the page. */
export async function loadVariantComparisonScenario(
  name: string,
  position: number,
): Promise<VariantScenarioLoadResult> {
  const loaded = await loadBuiltInScenario(name)
  if (!loaded.ok) return failure(`The scenario ${name} could not be loaded`, loaded.lines)
  if (loaded.scenario.lab !== LAB) {
    return failure(`${name} cannot be compared`, ['This page compares only Chord scenarios.'])
  }
  return { ok: true, chosen: { scenario: loaded.scenario as ChordScenario, source: { builtIn: name } }, position }
}

/**
 * Formats the page's URL state, or returns an empty string if the scenario is too large for a link. The suffix `/x`
 * says that the link has today's format.
 */
export function formatVariantsUrlState({ scenario, source }: VariantComparisonScenario, position: number): string {
  const path = formatLinkToChordStep(scenario, source, position)?.slice(`/${LAB}/`.length) ?? ''
  return source.builtIn === undefined || position === 0 ? path : `${path}/x`
}

/**
 * Returns the path of a step in the Chord lab, or undefined if the scenario is too large for a link.
 *
 * @param recording the scenario's run. If given, the link also identifies the step by its event.
 */
export function formatLinkToChordStep(
  scenario: ChordScenario,
  source: ScenarioSource,
  cursor: number,
  recording?: Recording<ChordState>,
): string | undefined {
  return formatLink({ scenario, source, tree: { branches: [] }, branch: 0, cursor, recording })
}

function failure(title: string, lines: readonly string[]): VariantScenarioLoadResult {
  return { ok: false, title, lines }
}
