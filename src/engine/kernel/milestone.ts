/**
 * A notable event of a run, marked on the timeline. A scenario's key steps (the moments at which a lecture stops) refer
 * to milestones by `id`.
 */
export interface Milestone {
  /** The name of its entry in the protocol's table of milestones, such as `adopt`. */
  readonly kind: string
  readonly args: readonly MilestoneArgument[]
  /** The kind with its arguments, such as `adopt(58, 50)`. Stored files contain it, so it never changes. */
  readonly id: string
  /** The text on the timeline. It may be reworded, so no logic reads it. */
  readonly label: string
}

/**
 * An argument of a milestone, such as a node, a key or a count. Do not pass sentences: arguments become part of the id,
 * which must not change when text is reworded.
 */
type MilestoneArgument = string | number | boolean | null

/** For each kind of milestone, the function that formats its label. */
type LabelTable = Record<string, (...args: never[]) => string>

type MilestoneFactories<Labels extends LabelTable> = {
  readonly [Kind in keyof Labels]: (...args: Parameters<Labels[Kind]> & MilestoneArgument[]) => Milestone
}

/** Turns a protocol's table of labels into functions that create its milestones. */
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

/** Creates the milestone that a scenario puts on one of its actions with `mark`. */
export function createScenarioMilestone(label: string, id: string = label): Milestone {
  return { kind: 'mark', args: [id], id, label }
}
