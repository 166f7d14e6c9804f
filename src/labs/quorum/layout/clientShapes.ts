import type { OperationId } from '../../../engine/kernel/role.ts'
import { findOperationById, isNodeCrashed } from '../../../engine/kernel/world.ts'
import type { Step } from '../../../engine/record/step.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { formatQuorumProgress } from '../../../narration/quorum/phrases.ts'
import type { QuorumClientState } from '../../../protocols/quorum/messages.ts'
import { classifyQuorumOperationResult } from '../../../protocols/quorum/result.ts'
import { isSamePut } from '../../../protocols/quorum/versions.ts'
import { countVotes, sendersOfReplies } from '../../../protocols/quorum/votes.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth, truncateLabel, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import {
  type DisplayedQuorumGet,
  type DisplayedQuorumPut,
  lastOperationOfClient,
  latestVersionsOfKey,
  replicaFreshnessOf,
} from '../model/displayedOperations.ts'
import { findWriteMissedByRead, formatStaleReadReason, isOlderThanEarlierRead } from '../model/missedPut.ts'
import { quorumOperationsOnKey } from '../model/typedFrame.ts'
import { formatGetResult, formatShortWriteVersion } from '../text.ts'
import type { QuorumDrawingContext } from './replicaShapes.ts'
import { type ClientCardBounds, TWO_LINE_CARD } from './stageLayout.ts'

/** A client's card, showing its latest put or get. */
export type QuorumClientShape = ReturnType<typeof fitClientCard>

type ShownOperation = DisplayedQuorumPut | DisplayedQuorumGet

interface ClientCardContent {
  /** Forms of the call, such as `put(k14, v2)`, from the longest to the shortest. */
  readonly calls: readonly string[]
  /** Forms of the result or the progress, such as "→ ok" or "1 of 2 acks", from the longest to the shortest. */
  readonly statuses: readonly string[]
  /** A second line, such as the version of a put. It is omitted if the card has no space for it. */
  readonly detail?: string
  readonly tone: 'plain' | 'idle' | 'superseded' | 'failed' | 'down'
  readonly title?: string
  /** The result of the operation. It is undefined while the operation is pending. */
  readonly outcome?: string
  /** The protocol's classification of the result, such as "fresh" or "refused". */
  readonly verdict?: string
  /** The property of the CAP theorem that a read has given up. */
  readonly sacrifice?: string
  /** Whether the last step produced the result. */
  readonly changed?: boolean
  /** Whether the result is too ordinary to be highlighted in a key step. */
  readonly isRoutine?: boolean
  readonly active?: boolean
  readonly selected?: boolean
  /** Whether the client's other card shows its latest operation. */
  readonly isSecondary?: boolean
}

/** The minimum gap between the texts on a card. */
const TEXT_GAP = 10
/** A name up to this width is not truncated to make space for the operation. */
const MIN_NAME_WIDTH = 52
const MIN_HEIGHT_FOR_DETAIL = 34

/** Chooses the longest texts that fit on a card. The status has priority over the arguments of the call. */
export function fitClientCard(card: ClientCardBounds, { calls, statuses, detail = '', ...content }: ClientCardContent) {
  const hasTwoLines = card.width < TWO_LINE_CARD.width && card.height >= TWO_LINE_CARD.height && calls.length > 0
  const isSmall = card.width < TWO_LINE_CARD.width || card.height < (detail ? 40 : 32)
  const [nameSize, fontSize, padding] = isSmall ? [13, 13, 8] : card.height < 44 ? [15, 14, 12] : [17, 15, 16]
  const inner = card.width - 2 * padding
  const maxNameWidth = calls.length === 0 ? inner : Math.min(inner, Math.max(MIN_NAME_WIDTH, inner * 0.4))
  const shortName = truncateTextToWidth(card.name, maxNameWidth, nameSize)
  const nameWidth = estimateTextWidth(shortName, nameSize) + TEXT_GAP
  const free = inner - nameWidth
  const besideCall = hasTwoLines ? free : free - estimateTextWidth(calls[0] ?? '', fontSize, 'code') - TEXT_GAP
  const status =
    firstTextThatFits(statuses, besideCall, fontSize) ??
    (free < 2.5 * fontSize ? '' : truncateTextToWidth(statuses.at(-1) ?? '', free, fontSize))
  const statusWidth = estimateTextWidth(status, fontSize)
  const maxCallWidth = hasTwoLines ? inner : free - statusWidth - TEXT_GAP
  const showsDetail = !hasTwoLines && card.height >= MIN_HEIGHT_FOR_DETAIL && estimateTextWidth(detail, 13) <= inner
  return {
    ...card,
    ...content,
    detail: showsDetail ? detail : '',
    shortName,
    status,
    statusWidth,
    call: firstTextThatFits(calls, maxCallWidth, fontSize, 'code') ?? '',
    /** The distance from the beginning of the name to the beginning of the call. */
    callOffset: hasTwoLines || calls.length === 0 ? 0 : nameWidth,
    hasTwoLines,
    nameSize,
    fontSize,
    padding,
  }
}

export function layOutQuorumClient(card: ClientCardBounds, scene: QuorumDrawingContext): QuorumClientShape {
  const { frame, shown, selected, toggles, layout, participants } = scene
  const { name, kind } = card
  const isDown = isNodeCrashed(frame, name)
  const operation = operationOnCard(card, scene)
  const missed = operation?.do === 'get' ? findWriteMissedByRead(frame, operation) : undefined
  const recorded = operation && findOperationById(frame.operations, operation.id)
  const verdict = (recorded && classifyQuorumOperationResult(recorded)) ?? undefined
  const outcomes = operation && verdict ? formatOutcomes(operation, missed ? 'stale' : verdict, scene) : []
  if (toggles.latency && verdict === 'stored' && recorded?.returned_us)
    outcomes.unshift(`ok, ${Math.round((recorded.returned_us - recorded.invoked_us) / 1000)} ms`)
  // A failed or unfinished put makes no read stale, but a read can still go back in time.
  const wentBack =
    !missed && operation?.do === 'get' && scene.scheme === 'quorum' && isOlderThanEarlierRead(frame, operation)
  const hasFailed = missed || wentBack || verdict === 'refused' || verdict === 'unknown'
  const isSuperseded = operation !== undefined && !hasFailed && isSupersededByLaterPut(operation, scene)
  const remark = wentBack ? 'older' : isSuperseded && operation.do === 'get' ? 'earlier' : undefined
  const results = remark ? [`${outcomes.at(-1)} (${remark})`, ...outcomes.slice(-1)] : outcomes
  const statuses = operation && !verdict ? formatProgress(operation, scene) : results.map((text) => `→ ${text}`)
  const latest = quorumOperationsOnKey(frame, shown.key).findLast(({ node }) => node === name)
  // The only client in a row tells what its operation will need. Several clients would all repeat the same text.
  const [call, needs] =
    kind === 'write' ? ['put()', formatCount(scene.w, 'ack')] : ['get()', formatCount(scene.r, 'response')]
  const showsNeeds = !operation && card.bypassY === undefined && scene.scheme === 'quorum' && !scene.votes
  const [notConsistent, notAvailable] = card.width < 130 ? ['Stale', 'Fails'] : ['Not consistent', 'Not available']
  // Two reads in a partition differ only in R.
  const callsWithR =
    toggles.cap && operation?.do === 'get'
      ? [`get(${operation.key}), R = ${operation.need}`, `R = ${operation.need}`]
      : undefined
  return fitClientCard(card, {
    calls: operation ? (callsWithR ?? listFormsOfCall(operation)) : showsNeeds ? [call] : [],
    statuses: isDown
      ? ['crashed']
      : !toggles.results
        ? []
        : operation
          ? statuses
          : [showsNeeds ? `needs ${needs}` : 'idle', ''],
    detail:
      participants.hasVersions && toggles.versions && kind === 'write' ? describeClock(name, operation, scene) : '',
    tone: isDown ? 'down' : hasFailed ? 'failed' : isSuperseded ? 'superseded' : operation ? 'plain' : 'idle',
    title: [
      isDown ? `${name}, down` : name,
      operation && `${formatCall(operation)} ${statuses[0]}`,
      missed && formatStaleReadReason(missed),
    ]
      .filter(Boolean)
      .join(': '),
    outcome: outcomes[0],
    verdict,
    sacrifice: !toggles.cap ? undefined : missed ? notConsistent : verdict === 'refused' ? notAvailable : undefined,
    changed: operation !== undefined && frame.last?.node === name && completesOperation(frame.last, operation.id),
    isRoutine: verdict === 'stored' && participants.sides.length === 0,
    active: operation !== undefined && operation.id === shown[shown.current ?? 'put']?.id,
    selected: name === selected,
    isSecondary:
      layout.cards.some((other) => other !== card && other.name === name) &&
      (latest?.description.do === 'get') === (kind === 'write'),
  })
}

/** Whether an earlier operation, which the figure is no longer about, wrote or read a value that has been replaced. */
function isSupersededByLaterPut(operation: ShownOperation, { frame, shown, scheme }: QuorumDrawingContext): boolean {
  if (operation.status !== 'ok' || operation.id === shown[operation.do]?.id || scheme === 'everyone') return false
  const latest = latestVersionsOfKey(frame, shown.key)
  if (operation.do === 'put') return !latest.some((version) => isSamePut(version, operation.version))
  return latest.length > 0 && replicaFreshnessOf(operation.copy ?? undefined, latest)?.kind !== 'current'
}

/** Returns the version of a client's put and the skew of its clock, which together explain why a write wins. */
function describeClock(name: string, put: ShownOperation | undefined, { frame }: QuorumDrawingContext): string {
  const { skew_us } = frame.state(name) as QuorumClientState
  const parts = [
    put?.do === 'put' && `${put.version.clock ? 'vector clock ' : ''}${formatShortWriteVersion(put.version)}`,
    skew_us && `clock is ${Math.abs(skew_us) / 1000} ms ${skew_us < 0 ? 'behind' : 'ahead'}`,
  ]
  // The line is never empty, so that the name above it does not move.
  return parts.filter(Boolean).join(', ') || 'no write'
}

/**
 * Returns the put or get to show on a card. A get that returned before the displayed put began is normally hidden. In a
 * run with a network partition it stays visible, because it is the latest result on that client's side.
 */
function operationOnCard({ name, kind }: ClientCardBounds, scene: QuorumDrawingContext): ShownOperation | undefined {
  const { frame, shown, participants } = scene
  const verb = kind === 'write' ? 'put' : 'get'
  if (shown[verb]?.client === name) return shown[verb]
  const last = lastOperationOfClient(frame, name, shown.key, verb)
  if (last?.do !== 'get' || shown.put === undefined || participants.sides.length > 0) return last
  const returned_us = findOperationById(frame.operations, last.id)?.returned_us ?? Infinity
  return returned_us <= (findOperationById(frame.operations, shown.put.id)?.invoked_us ?? 0) ? undefined : last
}

/** A run with a network partition names every verdict, as its captions do, because it is about each side's guarantees. */
function formatOutcomes(
  operation: ShownOperation,
  verdict: string,
  { participants, toggles, shown }: QuorumDrawingContext,
): string[] {
  const namesVerdict = participants.sides.length > 0 && toggles.captions
  if (operation.do === 'put') return [namesVerdict ? verdict : operation.status]
  if (operation.status !== 'ok') return [operation.status, 'failed']
  const value = truncateLabel(formatGetResult(operation.status, operation.copy), 18)
  // A read that overlaps a write may return the old value. That is not stale, but it is not the newest value either.
  const isNewest = verdict === 'fresh' && operation.copy?.value === shown.put?.value
  return verdict === 'stale' || (namesVerdict && isNewest) ? [`${value} (${verdict})`, value] : [value]
}

function formatProgress(operation: ShownOperation, { scheme }: QuorumDrawingContext): string[] {
  if (scheme === 'leader') return ['waiting']
  const countOf = (senders: readonly string[], need: number) => `${countVotes(senders, operation.votes)} of ${need}`
  if (operation.do === 'get' && operation.repair?.need) {
    const count = countOf(operation.repair.acks, operation.repair.need)
    return [`stored on ${count}`, count]
  }
  const senders = operation.do === 'put' ? operation.acks : sendersOfReplies(operation.answers)
  const noun = operation.do === 'put' ? 'ack' : 'response'
  return [formatQuorumProgress(senders, operation, noun), countOf(senders, operation.need)]
}

/** Returns ever shorter forms of a call. The value outlasts the key, because all cards show the same key. */
function listFormsOfCall(operation: ShownOperation): string[] {
  const withKey = [Infinity, 8, 5].map((length) => formatCall(operation, length))
  return [
    ...withKey,
    formatCall({ ...operation, key: '…' }, 5),
    ...(operation.do === 'put' ? [`put ${operation.value}`] : []),
    operation.do,
  ]
}

function formatCall(operation: ShownOperation, longest = Infinity): string {
  const key = truncateLabel(operation.key, longest)
  return operation.do === 'put' ? `put(${key}, ${truncateLabel(operation.value, longest)})` : `get(${key})`
}

/** Whether the client's operation returned in this step. */
function completesOperation({ before, after }: Step, id: OperationId): boolean {
  const last = (state: unknown) => (state as Partial<QuorumClientState> | undefined)?.returned?.at(-1)
  return last(after) === id && last(before) !== id
}
