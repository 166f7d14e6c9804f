import type { MessageRecord } from '../../../engine/record/step.ts'
import { formatQuorumMessage, type QuorumMessage } from '../../../protocols/quorum/messages.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { usePlayer } from '../../../store/player/player.ts'
import { useView } from '../../../store/view.ts'
import { useStepNumberFormatter } from '../../../ui/hooks/useStepNumberFormatter.ts'
import styles from './OperationMessages.module.css'

interface OperationMessagesTableProps {
  title: string
  messages: readonly MessageRecord[]
  cursor: number
}

/**
 * Lists the messages of an operation, with the steps at which they were sent and arrived. Each step number is a link.
 */
export function OperationMessagesTable({ title, messages, cursor }: OperationMessagesTableProps) {
  const hoverMessage = useView((view) => view.hoverMessage)
  return (
    <table className={styles.table}>
      <caption>{title}</caption>
      <thead>
        <tr>
          <th scope="col">Message</th>
          <th scope="col">From, to</th>
          <th scope="col">Sent</th>
          <th scope="col">Arrived</th>
        </tr>
      </thead>
      <tbody>
        {messages.map((record) => (
          <tr
            key={record.id}
            data-listed={record.id}
            data-future={record.sentStep > cursor || undefined}
            onPointerEnter={() => hoverMessage(record.id)}
            onPointerLeave={() => hoverMessage(undefined)}
          >
            <th scope="row">
              <code>{truncateLabel(formatQuorumMessage(record.message as QuorumMessage), 10)}</code>
            </th>
            <td>
              {truncateLabel(String(record.from), 9)} → {truncateLabel(String(record.to), 9)}
            </td>
            <td>
              <GoToStepButton step={record.sentStep} what="where the message is sent" />
            </td>
            <td>
              <MessageOutcome record={record} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function MessageOutcome({ record: { endStep, lost } }: { record: MessageRecord }) {
  if (!Number.isFinite(endStep)) return <span className={styles.none}>in flight</span>
  return (
    <>
      <GoToStepButton
        step={endStep}
        what={lost === undefined ? 'where the message arrives' : 'where the message is lost'}
      />
      {lost !== undefined && <span className={styles.lost}> ✕ lost</span>}
    </>
  )
}

/** A button that moves the player to a step. */
export function GoToStepButton({ step, what }: { step: number; what: string }) {
  const number = useStepNumberFormatter()(step)
  return (
    <button
      type="button"
      className={styles.step}
      aria-label={`Step ${number}, ${what}`}
      onClick={() => usePlayer.getState().seek(step)}
    >
      {number}
    </button>
  )
}
