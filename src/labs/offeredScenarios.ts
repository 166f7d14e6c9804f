import type { BuiltInScenario, LabWithContents } from './lab.ts'

/** Returns the built-in scenarios of a lab that a menu or a search may offer. */
export const listOfferedScenarios = ({ scenarios }: Pick<LabWithContents, 'scenarios'>): BuiltInScenario[] =>
  scenarios.filter(({ isUnlisted }) => !isUnlisted)
