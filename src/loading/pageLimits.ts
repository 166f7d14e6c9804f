import type { Scenario } from '../engine/scenario/scenario.ts'
import { formatWithSeparators } from '../engine/text/plural.ts'
import type { AnyProtocol } from '../narration/registry.ts'

/** The maximum number of initial nodes. Creating more would block the page for seconds. */
const MAX_NODES = 100_000

/** Returns the reason why the page cannot show the scenario, or undefined if it can. */
export function explainWhyScenarioIsTooLarge(protocol: AnyProtocol, scenario: Scenario): string | undefined {
  const count = protocol.format.nodeCount?.(scenario) ?? 0
  if (count <= MAX_NODES) return protocol.describeTooLargeForPage?.(scenario)
  const [found, limit] = [count, MAX_NODES].map(formatWithSeparators)
  return `The scenario has ${found} nodes, but the page can show at most ${limit}. Run it with the command-line tool instead.`
}

/** Throws a RangeError with a user-facing message if the scenario is too large for the page. */
export function assertScenarioFitsInBrowser(protocol: AnyProtocol, scenario: Scenario): void {
  const reason = explainWhyScenarioIsTooLarge(protocol, scenario)
  if (reason !== undefined) throw new RangeError(reason)
}
