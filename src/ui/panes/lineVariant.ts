import { type MutablePseudocodeLine, pseudocodeMutationsOf } from '../../engine/scenario/codeMutations.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { scenarioOfCurrentBranch } from '../../store/session/openRun.ts'
import { useSession } from '../../store/session/session.ts'
/** The state of a pseudocode line: original (`own`), disabled (`out`), or replaced by a named alternative. */
export type PseudocodeLineVariant = 'own' | 'out' | { readonly as: string }

export function getPseudocodeLineVariant(
  scenario: Pick<Scenario, 'without' | 'instead'>,
  line: string,
): PseudocodeLineVariant {
  const code = pseudocodeMutationsOf(scenario)
  const variant = code.formOf(line)
  if (!code.has(line)) return 'out'
  return variant === undefined ? 'own' : { as: variant }
}

/**
 * Returns the ways in which the user can change a pseudocode line, and how it is currently changed. Returns undefined
 * if the line cannot be changed.
 */
export function useEditOptionsOfPseudocodeLine(
  line: string,
): { mutation: MutablePseudocodeLine; variant: PseudocodeLineVariant } | undefined {
  const mutation = useSession(({ opened }) => opened?.protocol.format.mutations?.find((item) => item.line === line))
  const scenario = useSession(({ opened }) => opened && scenarioOfCurrentBranch(opened))
  return mutation && scenario && { mutation, variant: getPseudocodeLineVariant(scenario, line) }
}
