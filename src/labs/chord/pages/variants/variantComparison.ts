import { isPropertyViolated, type Property } from '../../../../engine/checker/property.ts'
import { findStepByEventHash } from '../../../../engine/run/eventHash.ts'
import { propertySuiteOf } from '../../../../engine/run/protocol.ts'
import type { ScenarioAction } from '../../../../engine/scenario/scenario.ts'
import type { AnyProtocol } from '../../../../narration/registry.ts'
import type { ChordScenario } from '../../../../protocols/chord/config.ts'
import type { InvariantStatus } from '../../../../scene/invariantStatus.ts'
import { findPropertyStatusChanges, type PropertyStatusChange } from '../../../../scene/timeline/propertyHistory.ts'
import { alignRunsOnSharedTimeline, type SharedTimelineOfRuns } from '../../../../scene/timeline/runAlignment.ts'
import { findViolationRanges, type StepRangeWithViolation } from '../../../../scene/timeline/violationRanges.ts'
import { inapplicableChordInvariantNames } from '../../model/hiddenProperties.ts'
import type { ChordFrame } from '../../typedRun.ts'
import type { ChordVariantRun } from './recordVariants.ts'

/** The run of one variant, with the steps at which it violates its invariants. */
export interface VariantRunWithViolations extends ChordVariantRun {
  /** For each property, the steps at which it was violated and restored. */
  readonly turns: readonly (readonly PropertyStatusChange[])[]
  /** The ranges of positions (inclusive) in which an invariant is violated. */
  readonly broken: readonly StepRangeWithViolation[]
}

/** The three runs of a scenario, aligned on one timeline. */
export interface ChordVariantComparison {
  readonly protocol: AnyProtocol
  readonly scenario: ChordScenario
  readonly columns: readonly VariantRunWithViolations[]
  readonly alignment: SharedTimelineOfRuns
  /**
   * The scenario's scripted actions. They divide the timeline into parts: part 0 is the time before the first action,
   * and part k starts with the k-th action.
   */
  readonly script: readonly ScenarioAction[]
}

/** Aligns the recorded runs of the variants on one timeline. */
export function alignChordVariantRuns(
  protocol: AnyProtocol,
  scenario: ChordScenario,
  runs: readonly ChordVariantRun[],
): ChordVariantComparison {
  const alignment = alignRunsOnSharedTimeline(runs.map(({ parts }) => parts))
  const { properties } = propertySuiteOf(protocol, scenario)
  const columns = runs.map((run, index): VariantRunWithViolations => {
    const { recording } = run
    const { config } = run.scenario
    const whole = { first: 0, last: recording.length }
    const ranges = findViolationRanges(recording, properties, whole, config, inapplicableChordInvariantNames(config))
    const positionOf = (step: number) => alignment.positionOf(index, step)
    return {
      ...run,
      turns: properties.map((property, i) => findPropertyStatusChanges(recording, property, i)),
      broken: ranges.map(({ from, to }) => ({
        from: positionOf(from),
        to: to >= recording.length ? alignment.length : Math.max(positionOf(from), positionOf(to + 1) - 1),
      })),
    }
  })
  const script = scenario.actions.filter(({ at_step }) => at_step === undefined)
  return { protocol, scenario, columns, alignment, script }
}

/**
 * Returns the step that a variant shows at a timeline position. The timeline skips background steps, such as periodic
 * maintenance that changes nothing. A run may end with such steps, so the last position maps to the run's very last
 * step.
 */
export function variantStepAtTimelinePosition(
  { alignment, columns }: ChordVariantComparison,
  column: number,
  position: number,
): number {
  const { recording } = columns[column] as VariantRunWithViolations
  return position >= alignment.length ? recording.length : alignment.cursorAt(column, position)
}

/**
 * Returns the timeline position of the event whose hash is `mark`. Searches the run of the variant that the scenario
 * specifies. Returns `expected` if that run has no such event.
 */
export function findTimelinePositionOfEvent(
  { alignment, columns, scenario }: ChordVariantComparison,
  mark: string,
  expected: number,
): number {
  const originalIndex = columns.findIndex((column) => column.scenario === scenario)
  const { recording } = columns[originalIndex] ?? {}
  const step = recording && findStepByEventHash(recording, mark, expected)
  return step === undefined ? expected : alignment.positionOf(originalIndex, step)
}

/** The status of one property in one variant. */
export interface VariantInvariantStatus {
  readonly property: Property
  readonly state: InvariantStatus
  /** The step at which the property stopped holding. Undefined if it holds now or has never held. */
  readonly since: number | undefined
  readonly where: readonly (number | string)[]
}

/** Returns the status of each property that applies to the variant, at a frame. */
export function getVariantInvariantStatuses(
  { protocol }: ChordVariantComparison,
  { turns, scenario }: VariantRunWithViolations,
  frame: ChordFrame,
): readonly VariantInvariantStatus[] {
  const hidden = inapplicableChordInvariantNames(scenario.config)
  return propertySuiteOf(protocol, scenario).properties.flatMap((property, i): VariantInvariantStatus[] => {
    if (hidden.includes(property.name)) return []
    const verdict = frame.verdicts[i]
    const holds = verdict?.holds ?? true
    const broken = verdict !== undefined && isPropertyViolated(property, verdict, scenario.config)
    const last = turns[i]?.findLast(({ step }) => step <= frame.cursor)
    const state = holds ? 'holds' : broken ? 'violated' : 'pending'
    return [{ property, state, since: holds ? undefined : last?.step, where: verdict?.where ?? [] }]
  })
}

/** Returns the timeline positions at which a scripted action starts. */
export function findTimelinePositionsOfActions({ alignment }: ChordVariantComparison): readonly number[] {
  return alignment.starts.flatMap((start, part) => (part > 0 && alignment.widthOf(part) > 0 ? [start + 1] : []))
}
