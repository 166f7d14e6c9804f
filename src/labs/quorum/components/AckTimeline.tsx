import type { OperationId } from '../../../engine/kernel/role.ts'
import { findOperationById } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { messagesOfQuorumOperation } from '../model/operationMessages.ts'
import styles from './AckTimeline.module.css'

/** Shows on a time axis when each reply to a put or get arrived. A bar covers the time that the client waited. */
export function AckTimeline({ frame, id, showsWait }: { frame: Frame; id: OperationId; showsWait: boolean }) {
  const { invoked_us = 0, returned_us, description } = findOperationById(frame.operations, id) ?? {}
  const replies = messagesOfQuorumOperation(frame, id).filter(
    ({ message, lost, endStep }) => ['ack', 'answer'].includes(message.kind) && !lost && endStep <= frame.cursor,
  )
  const longest_us = Math.max(1, ...replies.map(({ dueAt_us = 0 }) => dueAt_us - invoked_us))
  const positionOf = (time_us: number) => `${Math.min(100, (100 * (time_us - invoked_us)) / longest_us)}%`
  return (
    <div className={styles.timeline} data-reply={replies[0]?.message.kind}>
      {showsWait && <i style={{ width: positionOf(returned_us ?? frame.now_us) }} />}
      <p>
        <b>{(description as { do: string } | undefined)?.do === 'get' ? 'Read' : 'Write'}</b> sent
      </p>
      {replies.map(({ id, from, dueAt_us = 0 }) => (
        <p key={id} style={{ left: positionOf(dueAt_us) }}>
          <b>{from}</b> {Math.round((dueAt_us - invoked_us) / 1000)}
          <small> ms</small>
        </p>
      ))}
    </div>
  )
}
