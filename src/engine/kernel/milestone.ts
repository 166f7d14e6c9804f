/**
 * A notable event of a run, marked on the timeline. A scenario's key steps (the moments at which a lecture stops) refer
 * to milestones by `id`.
 */
export interface Milestone {
  /** The name of its entry in the lab's table of milestones, such as `adopt`. */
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
export type MilestoneArgument = string | number | boolean | null

/** Creates the milestone that a scenario puts on one of its actions with `mark`. */
export function createMilestoneFromActionMark(label: string, id: string = label): Milestone {
  return { kind: 'mark', args: [id], id, label }
}
