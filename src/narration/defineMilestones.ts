import type { Milestone, MilestoneArgument } from '../engine/kernel/milestone.ts'

/** For each kind of milestone, the function that formats its label. */
type LabelTable = Record<string, (...args: never[]) => string>

type MilestoneFactories<Labels extends LabelTable> = {
  readonly [Kind in keyof Labels]: (...args: Parameters<Labels[Kind]> & MilestoneArgument[]) => Milestone
}

/** Turns a lab's table of labels into functions that create its milestones. */
export function defineMilestones<Labels extends LabelTable>(labels: Labels): MilestoneFactories<Labels> {
  const factories = Object.entries(labels).map(([kind, formatLabel]) => [
    kind,
    (...args: never[]): Milestone => ({
      kind,
      args,
      id: `${kind}(${args.map(String).join(', ')})`,
      label: formatLabel(...args),
    }),
  ])
  return Object.fromEntries(factories)
}
