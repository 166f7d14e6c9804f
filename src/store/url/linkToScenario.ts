import type { Scenario } from '../../engine/scenario/scenario.ts'
import { formatLink } from './link.ts'

/** Returns the URL fragment that opens a scenario in its lab, or undefined if the scenario is too large for a link. */
export function linkToScenario(scenario: Scenario): string | undefined {
  const path = formatLink({
    source: { builtIn: undefined },
    scenario,
    tree: { branches: [{ origin: undefined }] },
    branch: 0,
    cursor: 0,
  })
  return path && `#${path}`
}
