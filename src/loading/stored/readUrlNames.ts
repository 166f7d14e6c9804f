import { findById } from '../../engine/text/collections.ts'
import { FIRST_SCENARIOS_IN_EMBEDS, PROBLEM_TYPE_ALIASES } from '../../upgrade/stored/releasedUrlNames.ts'

/** Returns the name of the scenario that a URL opens if it names only a lab. */
export const findScenarioOfLabUrl = (
  lab: { readonly id: string; readonly firstScenario: string },
  isEmbedded: boolean,
): string => (isEmbedded && FIRST_SCENARIOS_IN_EMBEDS.get(lab.id)) || lab.firstScenario

/** Returns the problem type that a URL names, or undefined if there is none. */
export const findProblemTypeOfUrl = <Type extends { readonly id: string }>(
  name: string,
  types: readonly Type[],
): Type | undefined => findById(types, PROBLEM_TYPE_ALIASES.get(name) ?? name)
