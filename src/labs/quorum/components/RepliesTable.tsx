import type { CSSProperties, ReactNode } from 'react'
import type { Frame } from '../../../engine/record/frame.ts'
import { formatQuorumProgress } from '../../../narration/quorum/phrases.ts'
import { formatReplicaValue, type QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { mergeNewestVersions } from '../../../protocols/quorum/versions.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import type { DisplayedPutAndGet, DisplayedQuorumGet, DisplayedQuorumPut } from '../model/displayedOperations.ts'
import { findWriteMissedByRead } from '../model/missedPut.ts'
import { messagesOfQuorumOperation } from '../model/operationMessages.ts'
import styles from './RepliesTable.module.css'

/** The table has columns for this many replies. It only counts further replies, because they do not fit. */
const MAX_COLUMNS = 6

interface QuorumRepliesTableProps {
  frame: Frame
  shown: DisplayedPutAndGet
  /** The replicas that get a column even before they reply. */
  replicas?: readonly QuorumNodeName[]
}

/** The contents of the table for one put or get. */
interface ReplySummary {
  readonly senderTitle: string
  readonly replyTitle: string
  readonly replies: readonly { readonly from: QuorumNodeName; readonly text: string }[]
  readonly outcomeTitle: string
  readonly outcome: ReactNode
}

function summarizeGet(frame: Frame, get: DisplayedQuorumGet): ReplySummary {
  const copies = get.answers.map(({ copy }) => copy)
  const best = formatReplicaValue(mergeNewestVersions(copies))
  const before = formatReplicaValue(mergeNewestVersions(copies.slice(0, -1)))
  const hasJustChanged = arrivedNow(frame, get) && copies.length > 1 && best !== before
  const { status, repair, votes } = get
  // The get is writing the newest value to outdated replicas before it returns.
  const isRepairing = status === 'pending' && repair?.need
  const outcome = status === 'unavailable' ? status : copies.length === 0 ? 'waiting' : best
  return {
    senderTitle: 'Response from',
    replyTitle: 'Value',
    replies: get.answers.map(({ from, copy }) => ({ from, text: formatReplicaValue(copy) })),
    outcomeTitle: isRepairing ? 'Newest value on' : status === 'pending' ? 'Newest so far' : 'Read returns',
    outcome: isRepairing ? (
      <b>{formatQuorumProgress(repair.acks, { need: repair.need, votes }, 'replica')}</b>
    ) : findWriteMissedByRead(frame, get) ? (
      <b className={styles.stale}>{truncateLabel(best, 12)}, stale</b>
    ) : hasJustChanged ? (
      <ValueDiff before={truncateLabel(before, 12)} after={truncateLabel(best, 12)} />
    ) : (
      <b>{truncateLabel(outcome, 16)}</b>
    ),
  }
}

function summarizePut(frame: Frame, put: DisplayedQuorumPut): ReplySummary {
  const replies = [
    ...put.acks.map((from) => ({ from, text: '✓' })),
    ...put.refused.map((from) => ({ from, text: 'refused' })),
  ]
  const isPending = put.status === 'pending'
  const hasJustChanged = !isPending && arrivedNow(frame, put) && replies.length > 0
  const text = isPending ? formatQuorumProgress(put.acks, put, 'ack') : put.status
  return {
    senderTitle: 'Reply from',
    replyTitle: 'Ack',
    replies,
    outcomeTitle: isPending ? 'Received' : 'Write returns',
    outcome: hasJustChanged ? <mark>{text}</mark> : <b>{text}</b>,
  }
}

/** Whether the last step delivered one of an operation's messages to its client. */
function arrivedNow(frame: Frame, { id, client }: DisplayedQuorumGet | DisplayedQuorumPut): boolean {
  return messagesOfQuorumOperation(frame, id).some(
    ({ endStep, to, lost }) => endStep === frame.cursor && to === client && lost === undefined,
  )
}

/** Shows the replicas' replies to the current operation, and the operation's result. */
export function QuorumRepliesTable({ frame, shown: { put, get, current }, replicas = [] }: QuorumRepliesTableProps) {
  const summary = current === 'get' && get ? summarizeGet(frame, get) : put && summarizePut(frame, put)
  if (summary === undefined) return null
  const { senderTitle, replyTitle, replies, outcomeTitle, outcome } = summary
  const others = replies.filter(({ from }) => !replicas.includes(from))
  const all = [...replicas.map((from) => replies.find((reply) => reply.from === from) ?? { from, text: '' }), ...others]
  const listed = all.slice(0, MAX_COLUMNS)
  return (
    <table
      className={styles.table}
      aria-label="Replies"
      style={{ '--replies': Math.min(all.length, MAX_COLUMNS + 1) } as CSSProperties}
    >
      <thead>
        <tr>
          <th scope="row">{senderTitle}</th>
          {listed.map(({ from }) => (
            <th key={from} scope="col">
              {truncateLabel(from, 10)}
            </th>
          ))}
          {all.length > MAX_COLUMNS && <th scope="col">+{all.length - MAX_COLUMNS}</th>}
          <th scope="col">{outcomeTitle}</th>
        </tr>
      </thead>
      <tbody>
        <tr>
          <th scope="row">{replyTitle}</th>
          {listed.map(({ from, text }) => (
            <td key={from}>{truncateLabel(text, 10)}</td>
          ))}
          {all.length > MAX_COLUMNS && <td>…</td>}
          <td className={styles.outcome}>{outcome}</td>
        </tr>
      </tbody>
    </table>
  )
}
