import { runAndTraceEvents } from '../../engine/run/runTrace.ts'
import { stableNamesOfSteps } from '../../engine/run/stableNamesOfSteps.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { createMap, withoutItem } from '../../engine/text/collections.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { scenarioOfCurrentBranch } from '../../store/session/openRun.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import type { PseudocodeLineVariant } from '../../ui/panes/lineVariant.ts'

/** Switches a line to another variant and recomputes the run. The view stays at the same event. */
export function setPseudocodeLineVariant(line: string, text: string, variant: PseudocodeLineVariant): void {
  const opened = getRunOfMainSession()
  if (opened === undefined) return
  const change = (scenario: Scenario) => withPseudocodeLineVariant(scenario, line, variant)
  editScenario(`“${text}”`, change, stepOfSameEvent(opened, change(scenarioOfCurrentBranch(opened))))
}

export function withPseudocodeLineVariant(
  { without = [], instead = {}, ...rest }: Scenario,
  line: string,
  variant: PseudocodeLineVariant,
): Scenario {
  const disabled = withoutItem(without, line)
  if (variant === 'out') disabled.push(line)
  const replaced = Object.entries(instead).filter(([one]) => one !== line)
  if (typeof variant === 'object') replaced.push([line, variant.as])
  return {
    ...rest,
    ...(disabled.length > 0 && { without: disabled }),
    ...(replaced.length > 0 && { instead: Object.fromEntries(replaced) }),
  }
}

/**
 * After a code change, the current event may happen later than before. The search for it continues this many steps past
 * its old position.
 */
const MAX_EXTRA_STEPS = 1000

/**
 * Returns the step at which the current event happens in the changed run. If it no longer happens, returns the step of
 * the closest earlier event that still happens.
 */
function stepOfSameEvent({ protocol, recording, cursor }: LoadedRun, changed: Scenario): number {
  const { steps, messages } = recording
  const before = stableNamesOfSteps({ steps: steps.slice(0, cursor), messages })
  const after = createMap(
    stableNamesOfSteps(runAndTraceEvents(protocol, changed, cursor + MAX_EXTRA_STEPS)),
    (_, i) => i + 1,
  )
  return after.get(before.findLast((name) => after.has(name)) ?? '') ?? 0
}
