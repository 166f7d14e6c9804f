import type { CSSProperties, ReactNode } from 'react'
import { findOperationById } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { formatReplicaValue, type QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { mergeNewestVersions } from '../../../protocols/quorum/versions.ts'
import { formatReplyProgress } from '../../../protocols/quorum/words.ts'
import { ValueDiff } from '../../../ui/Diff.tsx'
import { messagesOf } from '../picture/operationMessages.ts'
import type { Shown, ShownGet, ShownPut } from '../picture/shown.ts'
import { missedBy } from '../picture/staleness.ts'
import { cut, outcomeText } from '../words.ts'
import styles from './Answers.module.css'

/** More replies than this do not fit in one row. */
const MOST = 6

/** Shows the replicas' replies to the current operation, and the operation's result. */
export function Answers({
  frame,
  shown,
  replicas = [],
}: {
  frame: Frame<unknown>
  shown: Shown
  /** The replicas that get a column even before they reply. */
  replicas?: readonly QuorumNodeName[] | undefined
}) {
  const { put, get, current } = shown
  if (current === 'get' && get !== undefined) return <OfGet frame={frame} get={get} replicas={replicas} />
  return put === undefined ? null : <OfPut frame={frame} put={put} replicas={replicas} />
}

function OfGet({
  frame,
  get,
  replicas,
}: {
  frame: Frame<unknown>
  get: ShownGet
  replicas: readonly QuorumNodeName[]
}) {
  const copies = get.answers.map(({ copy }) => copy)
  const best = formatReplicaValue(mergeNewestVersions(copies))
  const before = formatReplicaValue(mergeNewestVersions(copies.slice(0, -1)))
  const isNews = arrivedNow(frame, get.id) && copies.length > 1 && best !== before
  const missed = missedBy(frame, get)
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
          <b>{formatReplyProgress(get.repair?.acks.length ?? 0, get.repair?.need ?? 0, 'replica')}</b>
        ) : missed ? (
          <b className={styles.stale}>{cut(best, 12)}, stale</b>
        ) : isNews ? (
          <ValueDiff before={cut(before, 12)} after={cut(best, 12)} />
        ) : (
          <b>{cut(outcome, 16)}</b>
        )
      }
    />
  )
}

function OfPut({
  frame,
  put,
  replicas,
}: {
  frame: Frame<unknown>
  put: ShownPut
  replicas: readonly QuorumNodeName[]
}) {
  const replies = [
    ...put.acks.map((from) => ({ from, text: '✓' })),
    ...put.refused.map((from) => ({ from, text: 'refused' })),
  ]
  const isNews = put.status !== 'pending' && arrivedNow(frame, put.id) && put.acks.length + put.refused.length > 0
  const text =
    put.status === 'pending' ? formatReplyProgress(put.acks.length, put.need, 'ack') : outcomeText(put.status)
  return (
    <Replies
      title="Reply from"
      row="Ack"
      replicas={replicas}
      replies={replies}
      result={put.status === 'pending' ? 'Received' : 'Write returns'}
      outcome={isNews ? <mark>{text}</mark> : <b>{text}</b>}
    />
  )
}

/** Whether the last step delivered one of an operation's messages to its client. */
function arrivedNow(frame: Frame<unknown>, id: number): boolean {
  const operation = findOperationById(frame.operations, id)
  return messagesOf(frame, id).some(
    ({ endStep, to, lost }) => endStep === frame.cursor && to === operation?.node && lost === undefined,
  )
}

function Replies({
  title,
  row,
  replicas,
  replies,
  result,
  outcome,
}: {
  title: string
  row: string
  replicas: readonly QuorumNodeName[]
  replies: readonly { readonly from: QuorumNodeName; readonly text: string }[]
  result: string
  outcome: ReactNode
}) {
  const others = replies.filter(({ from }) => !replicas.includes(from))
  const all = [...replicas.map((from) => replies.find((reply) => reply.from === from) ?? { from, text: '' }), ...others]
  const listed = all.slice(0, MOST)
  return (
    <table
      className={styles.table}
      aria-label="Replies"
      style={{ '--replies': Math.min(all.length, MOST + 1) } as CSSProperties}
    >
      <thead>
        <tr>
          <th scope="row">{title}</th>
          {listed.map(({ from }) => (
            <th key={from} scope="col">
              {cut(from, 10)}
            </th>
          ))}
          {all.length > MOST && <th scope="col">+{all.length - MOST}</th>}
          <th scope="col">{result}</th>
        </tr>
      </thead>
      <tbody>
        <tr>
          <th scope="row">{row}</th>
          {listed.map(({ from, text }) => (
            <td key={from}>{cut(text, 10)}</td>
          ))}
          {all.length > MOST && <td>…</td>}
          <td className={styles.outcome}>{outcome}</td>
        </tr>
      </tbody>
    </table>
  )
}
