import type { ChordConfig } from '../../../protocols/chord/config.ts'

/**
 * These two properties together form the invariant of Zave 2017. Only her corrected protocol guarantees them at every
 * step.
 */
const CORRECTED_ONLY_PROPERTIES: readonly string[] = ['OneLiveSuccessor', 'SufficientPrincipals']

/** Returns the names of the properties that do not apply to a configuration. */
export function inapplicableChordInvariantNames(config: ChordConfig): readonly string[] {
  const { variant, routing } = (config ?? {}) as Partial<ChordConfig>
  return [
    ...(variant === 'corrected' ? [] : CORRECTED_ONLY_PROPERTIES),
    ...(routing === 'finger' ? [] : ['FingersCorrect']),
  ]
}
