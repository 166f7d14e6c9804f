// A node that gets a new predecessor hands keys over to it. One key step tells both events.
import type { Step } from '../../engine/record/step.ts'
import type { ChordMessage } from '../../protocols/chord/messages.ts'

export const isKeyHandover = ({ kind, input }: Step): boolean =>
  kind === 'message' && (input as ChordMessage).kind === 'transfer'

/** Returns the step at which the keys arrive that were sent in step `sentAt`, or that step itself if none arrive. */
export const findEndOfHandover = (steps: readonly Step[], sentAt: number): number =>
  steps.find((step) => step.causedBy === sentAt && isKeyHandover(step))?.index ?? sentAt
