import { isBroken, type Property } from '../../../engine/explore/property.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Action, Scenario } from '../../../engine/scenario/scenario.ts'
import type { AnyProtocol } from '../../../protocols/registry.ts'
import { type Alignment, align } from '../../../scene/alignment.ts'
import type { InvariantStatus } from '../../../scene/invariantStatus.ts'
import { type Turn, turnsOf } from '../../../scene/propertyHistory.ts'
import { type Violation, violationsIn } from '../../../scene/violations.ts'
import { stepWithMark } from '../../../store/eventMark.ts'
import { hiddenProperties } from '../hiddenProperties.ts'
import type { VariantRun } from './recordVariants.ts'

/** A variant's run with what is looked up at every position. */
export interface Column extends VariantRun {
  /** For each property, when it broke and was restored. */
  readonly turns: readonly (readonly Turn[])[]
  /** Positions, both ends included, at which something that must always hold does not. */
  readonly broken: readonly Violation[]
}

/** The three runs of a scenario on one timeline. */
export interface Comparison {
  readonly protocol: AnyProtocol
  readonly scenario: Scenario
  readonly columns: readonly Column[]
  readonly alignment: Alignment
  /** The actions that begin the parts after part 0. */
  readonly script: readonly Action[]
}

/** Lays recorded runs side by side. */
export function compare(protocol: AnyProtocol, scenario: Scenario, runs: readonly VariantRun[]): Comparison {
  const alignment = align(runs.map(({ parts }) => parts))
  const { properties } = protocol.suite
  const columns = runs.map((run, index): Column => {
    const { recording } = run
    const whole = { first: 0, last: recording.length }
    return {
      ...run,
      turns: properties.map((property, i) => turnsOf(recording, property, i)),
      broken: violationsIn(
        recording,
        properties,
        whole,
        run.scenario.config,
        hiddenProperties(run.scenario.config),
      ).map(({ from, to }) => ({
        from: alignment.positionOf(index, from),
        to:
          to >= recording.length
            ? alignment.length
            : Math.max(alignment.positionOf(index, from), alignment.positionOf(index, to + 1) - 1),
      })),
    }
  })
  const script = scenario.actions.filter(({ at_step }) => at_step === undefined)
  return { protocol, scenario, columns, alignment, script }
}

/** The step at which a column stands. At the last position it is its last one, routine included. */
export function cursorOf({ alignment, columns }: Comparison, column: number, position: number): number {
  const { recording } = columns[column] as Column
  return position >= alignment.length ? recording.length : alignment.cursorAt(column, position)
}

/** The position at which the scenario's own variant has an event; `expected` where it has none. */
export function positionOfEvent({ alignment, columns, scenario }: Comparison, mark: string, expected: number): number {
  const own = columns.findIndex((column) => column.scenario === scenario)
  const { recording } = columns[own] ?? {}
  const step = recording && stepWithMark(recording, mark, expected)
  return step === undefined ? expected : alignment.positionOf(own, step)
}

/** How a property stands in a column. */
export interface Standing {
  readonly property: Property
  readonly state: InvariantStatus
  /** The step at which it stopped holding; undefined while it holds, and where it never did. */
  readonly since: number | undefined
  readonly where: readonly (number | string)[]
}

/** How each property that means something for the variant stands after a step. */
export function standingsOf(
  { protocol }: Comparison,
  { turns, scenario }: Column,
  frame: Frame<unknown>,
): readonly Standing[] {
  const hidden = hiddenProperties(scenario.config)
  return protocol.suite.properties.flatMap((property, i): Standing[] => {
    if (hidden.includes(property.name)) return []
    const verdict = frame.verdicts[i]
    const holds = verdict?.holds ?? true
    const broken = verdict !== undefined && isBroken(property, verdict, scenario.config)
    const last = turns[i]?.findLast(({ step }) => step <= frame.cursor)
    return [
      {
        property,
        state: holds ? 'holds' : broken ? 'violated' : 'pending',
        since: holds ? undefined : last?.step,
        where: verdict?.where ?? [],
      },
    ]
  })
}

/** The positions at which an action begins. */
export function actionStarts({ alignment }: Comparison): readonly number[] {
  return alignment.starts.flatMap((start, part) => (part > 0 && alignment.widthOf(part) > 0 ? [start + 1] : []))
}
