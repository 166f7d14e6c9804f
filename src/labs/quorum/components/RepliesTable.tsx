import type { CSSProperties, ReactNode } from 'react'
import { findOperationById } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { formatQuorumProgress } from '../../../narration/quorum/phrases.ts'
import { formatReplicaValue, type QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { mergeNewestVersions } from '../../../protocols/quorum/versions.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import type { DisplayedOperations, ReadViewModel, WriteViewModel } from '../model/displayedOperations.ts'
import { findWriteMissedByRead } from '../model/missedPut.ts'
import { messagesOfQuorumOperation } from '../model/operationMessages.ts'
import { formatPutStatus } from '../text.ts'
import styles from './RepliesTable.module.css'

/** More replies than this do not fit in one row. */
const MAX_COLUMNS = 6

interface QuorumRepliesTableProps {
  frame: Frame<unknown>
  shown: DisplayedOperations
  /** The replicas that get a column even before they reply. */
  replicas?: readonly QuorumNodeName[] | undefined
}

/** Shows the replicas' replies to the current operation, and the operation's result. */
export function QuorumRepliesTable({ frame, shown, replicas = [] }: QuorumRepliesTableProps) {
  const { put, get, current } = shown
  if (current === 'get' && get !== undefined) return <GetReplies frame={frame} get={get} replicas={replicas} />
  return put === undefined ? null : <PutReplies frame={frame} put={put} replicas={replicas} />
}

interface OperationRepliesProps {
  frame: Frame<unknown>
  replicas: readonly QuorumNodeName[]
}

function GetReplies({ frame, get, replicas }: OperationRepliesProps & { get: ReadViewModel }) {
  const copies = get.answers.map(({ copy }) => copy)
  const best = formatReplicaValue(mergeNewestVersions(copies))
  const before = formatReplicaValue(mergeNewestVersions(copies.slice(0, -1)))
  const hasJustChanged = arrivedNow(frame, get.id) && copies.length > 1 && best !== before
  const missed = findWriteMissedByRead(frame, get)
  // The get is writing the newest value to outdated replicas before it returns.
  const isRepairing = get.status === 'pending' && (get.repair?.need ?? 0) > 0
  const outcome = get.status === 'unavailable' ? 'unavailable' : copies.length === 0 ? 'waiting' : best
  return (
    <Replies
      title="Response from"
      row="Value"
      replicas={replicas}
      replies={get.answers.map(({ from, copy }) => ({ from, text: formatReplicaValue(copy) }))}
      result={isRepairing ? 'Newest value on' : get.status === 'pending' ? 'Newest so far' : 'Read returns'}
      outcome={
        isRepairing ? (
          <b>
            {formatQuorumProgress(get.repair?.acks ?? [], { need: get.repair?.need ?? 0, votes: get.votes }, 'replica')}
          </b>
        ) : missed ? (
          <b className={styles.stale}>{truncateLabel(best, 12)}, stale</b>
        ) : hasJustChanged ? (
          <ValueDiff before={truncateLabel(before, 12)} after={truncateLabel(best, 12)} />
        ) : (
          <b>{truncateLabel(outcome, 16)}</b>
        )
      }
    />
  )
}

function PutReplies({ frame, put, replicas }: OperationRepliesProps & { put: WriteViewModel }) {
  const replies = [
    ...put.acks.map((from) => ({ from, text: '✓' })),
    ...put.refused.map((from) => ({ from, text: 'refused' })),
  ]
  const hasJustChanged =
    put.status !== 'pending' && arrivedNow(frame, put.id) && put.acks.length + put.refused.length > 0
  const text = put.status === 'pending' ? formatQuorumProgress(put.acks, put, 'ack') : formatPutStatus(put.status)
  return (
    <Replies
      title="Reply from"
      row="Ack"
      replicas={replicas}
      replies={replies}
      result={put.status === 'pending' ? 'Received' : 'Write returns'}
      outcome={hasJustChanged ? <mark>{text}</mark> : <b>{text}</b>}
    />
  )
}

/** Whether the last step delivered one of an operation's messages to its client. */
function arrivedNow(frame: Frame<unknown>, id: number): boolean {
  const operation = findOperationById(frame.operations, id)
  return messagesOfQuorumOperation(frame, id).some(
    ({ endStep, to, lost }) => endStep === frame.cursor && to === operation?.node && lost === undefined,
  )
}

interface RepliesProps {
  title: string
  row: string
  replicas: readonly QuorumNodeName[]
  replies: readonly { readonly from: QuorumNodeName; readonly text: string }[]
  result: string
  outcome: ReactNode
}

function Replies({ title, row, replicas, replies, result, outcome }: RepliesProps) {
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
          <th scope="row">{title}</th>
          {listed.map(({ from }) => (
            <th key={from} scope="col">
              {truncateLabel(from, 10)}
            </th>
          ))}
          {all.length > MAX_COLUMNS && <th scope="col">+{all.length - MAX_COLUMNS}</th>}
          <th scope="col">{result}</th>
        </tr>
      </thead>
      <tbody>
        <tr>
          <th scope="row">{row}</th>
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
