import type { ChordScenario } from '../../../../protocols/chord/config.ts'
import type { ChordVariant } from '../../../../protocols/chord/settings.ts'

/** The three versions of the protocol, in the order of the page's columns. */
export const CHORD_VARIANTS = [
  { id: 'lecture', source: 'CS162 slides' },
  { id: 'paper', source: 'Stoica et al. 2003' },
  { id: 'corrected', source: 'Zave 2017' },
] as const satisfies readonly { readonly id: ChordVariant; readonly source: string }[]

/** Returns a sentence about what distinguishes a variant, for a run with the given successor list length. */
export function describeChordVariant(variant: ChordVariant, successors: number): string {
  switch (variant) {
    case 'lecture':
      return successors > 1
        ? 'During stabilize(), a node receives its successor’s list and uses it to rebuild its own successor list.'
        : 'Each node keeps one successor and uses no timeouts.'
    case 'paper':
      return successors > 1
        ? 'The paper’s protocol, as Zave describes it. stabilize() updates only the first entry of the successor list; reconcile() updates the rest.'
        : 'Each node keeps one successor and uses timeouts to detect crashes.'
    case 'corrected':
      return 'A successor list never has an empty entry. A node checks that a new successor is alive before using it.'
  }
}

/** The longest title that the scenario format accepts. */
const MAX_TITLE_LENGTH = 120

/** The shortest successor list that the corrected protocol allows. */
const MIN_CORRECTED_SUCCESSORS = 2

/**
 * Returns the same scenario under another variant, changing only what the format requires. Drops the expectations,
 * because they describe the original variant's run. Also drops the user's actions, because they refer to steps and
 * messages of that run. `mapUserActionToOtherRun` maps them to the new run. The returned `notes` tell the user about
 * any other change, such as a longer successor list.
 */
export function adaptScenarioToVariant(
  scenario: ChordScenario,
  variant: ChordVariant,
): { scenario: ChordScenario; notes: string[] } {
  const { config } = scenario
  if (config.variant === variant) return { scenario, notes: [] }
  const isShort = variant === 'corrected' && config.successors < MIN_CORRECTED_SUCCESSORS
  const successors = isShort ? MIN_CORRECTED_SUCCESSORS : config.successors
  const suffix = ` (${variant})`
  return {
    scenario: {
      ...scenario,
      title: `${scenario.title.slice(0, MAX_TITLE_LENGTH - suffix.length)}${suffix}`,
      config: { ...config, variant, successors },
      actions: scenario.actions.filter(({ at_step }) => at_step === undefined),
      expect: [],
    },
    notes: isShort ? [`the successor list has length ${successors} instead of ${config.successors}`] : [],
  }
}
