import type { Scenario } from '../../../engine/scenario/scenario.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { Variant } from '../../../protocols/chord/settings.ts'

/** The three versions of the protocol, in the order of their publication. */
export const VARIANTS = [
  { id: 'lecture', source: 'CS162 slides' },
  { id: 'paper', source: 'Stoica et al. 2003' },
  { id: 'corrected', source: 'Zave 2017' },
] as const satisfies readonly { readonly id: Variant; readonly source: string }[]

/** What sets a variant apart, in a sentence, for a run with lists of so many successors. */
export function characterOf(variant: Variant, successors: number): string {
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

/** A scenario made fit for a variant. */
export interface Adjusted {
  readonly scenario: Scenario
  /** What had to be changed besides the variant. */
  readonly notes: readonly string[]
}

/** The longest title that the format accepts. */
const MAX_TITLE = 120

/** The shortest successor lists with which the corrected protocol is one. */
const FEWEST_CORRECTED = 2

/**
 * The same script under a variant: nothing else changes unless the format demands it. What the scenario expects
 * is left out, for it says how the run of its own variant ends; and so is what was done by hand, for it names
 * steps and messages of that run: `counterpart` finds those of this one.
 */
export function underVariant(scenario: Scenario, variant: Variant): Adjusted {
  const config = scenario.config as ChordConfig
  if (config.variant === variant) return { scenario, notes: [] }
  const isShort = variant === 'corrected' && config.successors < FEWEST_CORRECTED
  const successors = isShort ? FEWEST_CORRECTED : config.successors
  const ending = ` (${variant})`
  return {
    scenario: {
      ...scenario,
      title: `${scenario.title.slice(0, MAX_TITLE - ending.length)}${ending}`,
      config: { ...config, variant, successors },
      actions: scenario.actions.filter(({ at_step }) => at_step === undefined),
      expect: [],
    },
    notes: isShort ? [`the successor list has length ${successors} instead of ${config.successors}`] : [],
  }
}
