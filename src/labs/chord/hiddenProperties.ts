import type { ChordConfig } from '../../protocols/chord/config.ts'

/** Zave's invariant: only her corrected protocol promises it, at every step. */
const OF_CORRECTED: readonly string[] = ['OneLiveSuccessor', 'SufficientPrincipals']

/** The names of the properties that do not apply to a configuration. */
export function hiddenProperties(config: unknown): readonly string[] {
  const { variant, routing } = (config ?? {}) as Partial<ChordConfig>
  return [...(variant === 'corrected' ? [] : OF_CORRECTED), ...(routing === 'finger' ? [] : ['FingersCorrect'])]
}
