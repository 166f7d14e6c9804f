import type { Address } from '../engine/kernel/role.ts'
import type { Frame } from '../engine/record/frame.ts'
import type { Recording } from '../engine/record/recording.ts'
import type { MessageRecord } from '../engine/record/step.ts'

/** The status of a node, which decides how its name is drawn in a sentence. */
export type ShownNodeStatus = 'member' | 'joining' | 'down' | 'absent'

export type LanesOfMessage = Pick<MessageRecord, 'from' | 'to'>

/** The part of a lab's views that shared components read. */
export interface SharedLabViews<State = unknown, Config = unknown> {
  /** Returns the status of a node, for a lab whose nodes are not simply up or down. */
  nodeStatusOf?(frame: Frame<State>, address: Address): ShownNodeStatus
  /** Returns the lanes of a message's sender and receiver, if a node has several roles with a lane each. */
  findLanes?(record: MessageRecord, recording: Recording<State>): LanesOfMessage
  /** Returns a message's label in a sequence diagram, if the figure's short label needs the figure to be understood. */
  formatMessage?(message: unknown): string
  /** Returns the names of the properties that do not apply to a configuration, so their violations are not marked. */
  hiddenProperties?(config: Config): readonly string[]
}

export function getShownNodeStatus(lab: SharedLabViews, frame: Frame, address: Address): ShownNodeStatus {
  if (lab.nodeStatusOf) return lab.nodeStatusOf(frame, address)
  const status = frame.status(address)
  return status === undefined ? 'absent' : status === 'up' ? 'member' : 'down'
}
