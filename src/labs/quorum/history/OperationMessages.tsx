import { useEffect, useRef } from 'react'
import type { MessageRecord } from '../../../engine/record/step.ts'
import { formatQuorumMessage } from '../../../protocols/quorum/messages.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { jumpToStep } from '../../../store/player/player.ts'
import { useView } from '../../../store/view.ts'
import { useStepNumberFormatter } from '../../../ui/hooks/useStepNumberFormatter.ts'
import { Table } from '../../../ui/table/Table.tsx'
import type { QuorumMessageRecord } from '../model/typedFrame.ts'
import styles from './OperationMessages.module.css'

interface OperationMessagesTableProps {
  title: string
  messages: readonly QuorumMessageRecord[]
  cursor: number
}

/**
 * Lists the messages of an operation, with the steps at which they were sent and arrived. Each step number is a link.
 */
export function OperationMessagesTable({ title, messages, cursor }: OperationMessagesTableProps) {
  const hoverMessage = useView((view) => view.hoverMessage)
  const table = useRef<HTMLTableElement>(null)
  const firstId = messages[0]?.id
  // The table opens below the history, where it may be out of view.
  useEffect(() => {
    if (firstId !== undefined) table.current?.scrollIntoView({ block: 'nearest' })
  }, [firstId])
  return (
    <Table ref={table} className={styles.table} caption={title} titles={['Message', 'From, to', 'Sent', 'Arrived']}>
      {messages.map((record) => (
        <tr
          key={record.id}
          data-listed={record.id}
          data-future={record.sentStep > cursor || undefined}
          onPointerEnter={() => hoverMessage(record.id)}
          onPointerLeave={() => hoverMessage(undefined)}
        >
          <th scope="row">
            <code>{truncateLabel(formatQuorumMessage(record.message), 10)}</code>
          </th>
          <td>
            {truncateLabel(record.from, 9)} → {truncateLabel(record.to, 9)}
          </td>
          <td>
            <GoToStepButton step={record.sentStep} what="where the message is sent" />
          </td>
          <td>
            <MessageOutcome record={record} />
          </td>
        </tr>
      ))}
    </Table>
  )
}

function MessageOutcome({ record: { endStep, lost } }: { record: MessageRecord }) {
  if (!Number.isFinite(endStep)) return <span className={styles.none}>in flight</span>
  return (
    <>
      <GoToStepButton step={endStep} what={`where the message ${lost ? 'is lost' : 'arrives'}`} />
      {lost && <span className={styles.lost}> ✕ lost</span>}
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
      onClick={() => jumpToStep(step)}
    >
      {number}
    </button>
  )
}
