import { outcomeOfVerdict, type Property, type PropertyVerdict, type VerdictChange } from '../checker/property.ts'
import type { Milestone } from '../kernel/milestone.ts'
import type { StepEvent } from '../kernel/observer.ts'
import type { ProtocolNarration } from '../run/protocol.ts'
import type { Step } from './step.ts'

/** A step with the verdicts before and after it. */
interface CheckedStep {
  readonly event: StepEvent
  readonly topologyChange: StepEvent | undefined
  readonly config: unknown
  readonly before: readonly PropertyVerdict[]
  readonly after: readonly PropertyVerdict[]
  /** The first milestone that the step's handler reported, if any. */
  readonly ofFacts: Milestone | undefined
}

/** Whether a step starts or stops a node, or partitions or heals the network. */
export function changesTopology({ kind, statusAfter }: Pick<Step, 'kind' | 'statusAfter'>): boolean {
  return statusAfter !== undefined || kind === 'partition' || kind === 'heal'
}

/**
 * Chooses a step's milestone (timeline marker). If there are several candidates, a property that became true again has
 * the highest priority, then a fact that the handler reported, and then a property that became false.
 */
export function milestoneOfStep(
  properties: readonly Property[],
  narration: Pick<ProtocolNarration<never, never>, 'milestonesOfProperty'> | undefined,
  { event, topologyChange, config, before, after, ofFacts }: CheckedStep,
): Milestone | undefined {
  if (before === after) return ofFacts
  const change: VerdictChange = {
    event,
    topologyChange,
    config,
    holds: (property) => after[properties.findIndex(({ name }) => name === property)]?.holds === true,
  }
  let fallback = ofFacts
  for (const [i, property] of properties.entries()) {
    const { restored, lost } = narration?.milestonesOfProperty?.(property.name) ?? {}
    const [was, is] = [before[i] as PropertyVerdict, after[i] as PropertyVerdict]
    if (was.holds && !is.holds) fallback ??= lost?.(change)
    if (!is.holds || outcomeOfVerdict(was) !== 'violated') continue
    const milestone = typeof restored === 'function' ? restored(change) : restored
    if (milestone !== undefined) return milestone
  }
  return fallback
}
