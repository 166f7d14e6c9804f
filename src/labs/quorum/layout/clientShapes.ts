import type { OperationId } from '../../../engine/kernel/role.ts'
import { findOperationById } from '../../../engine/kernel/world.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { QuorumClientState, QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { classifyQuorumOperationResult } from '../../../protocols/quorum/result.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import {
  type DisplayedQuorumGet,
  type DisplayedQuorumPut,
  lastOperationOfClient,
} from '../model/displayedOperations.ts'
import { findWriteMissedByRead, formatStaleReadReason } from '../model/missedPut.ts'
import { formatGetResult } from '../text.ts'
import type { QuorumDrawingContext } from './replicaShapes.ts'
import type { ClientBoxBounds } from './stageLayout.ts'

/** A client's box, showing its latest operation. */
export type QuorumClientShape = ReturnType<typeof layOutQuorumClient>

export function layOutQuorumClient(name: QuorumNodeName, box: ClientBoxBounds, scene: QuorumDrawingContext) {
  const { frame, shown, focus, selected, cast, labelled = false } = scene
  const isDown = frame.status(name) === 'crashed'
  const lastOperation = lastOperationOfClient(frame, name, shown.key)
  // A get that returned before the displayed put began is normally hidden. In a run with a network partition
  // (`labelled`), the get stays visible, because it is the latest result on that client's side of the partition.
  const last = lastOperation && precedesShownPut(lastOperation, scene) && !labelled ? undefined : lastOperation
  const missed = last?.do === 'get' ? findWriteMissedByRead(frame, last) : undefined
  const isStale = missed !== undefined
  const operation = last && findOperationById(frame.operations, last.id)
  const label = (labelled && operation && classifyQuorumOperationResult(operation)) || undefined
  const scale = Math.max(1, box.height / BOX_HEIGHT)
  const { padding, charWidth } = TEXT_METRICS[box.width < MIN_NORMAL_WIDTH * scale ? 'narrow' : 'normal']
  const maxChars = Math.floor((box.width - padding) / (charWidth * scale))
  const shortName = truncateLabel(
    name,
    last ? Math.min(maxChars, Math.max(MIN_NAME_CHARS, Math.floor(maxChars / 2))) : maxChars,
  )
  const result =
    last === undefined || last.status === 'pending'
      ? ''
      : last.do === 'put'
        ? last.status
        : formatGetResult(last.status, last.copy)
  const fullOutcome = isStale && label === undefined ? `stale ${truncateLabel(result, 8)}` : truncateLabel(result, 14)
  const outcomeChars = maxChars - shortName.length - ARROW_CHARS
  const outcome = outcomeChars < MIN_TEXT_CHARS ? '' : truncateLabel(fullOutcome, outcomeChars)
  const availableChars = maxChars - shortName.length - (outcome === '' ? 0 : outcome.length + ARROW_CHARS)
  return {
    ...box,
    name,
    /** The name, truncated to fit. */
    shortName,
    /**
     * The distance from the box's left edge to the name. It is fixed, so the name stays in place when the call changes.
     */
    inset: padding / 2,
    title: [
      name,
      isDown ? ', down' : '',
      last ? `: ${formatCall(last)}` : '',
      fullOutcome && ` → ${fullOutcome}`,
      isStale ? `: ${formatStaleReadReason(missed)}` : '',
    ].join(''),
    /** The latest operation, such as `put(k14, v2)`. */
    call: last ? fitCall(last, availableChars) : '',
    outcome,
    /** The outcome badge, shown in runs that have a network partition. */
    label,
    /** The side of the box that faces away from the replicas. */
    outside: cast.top.includes(name) ? 'above' : 'below',
    tone: isDown ? 'down' : isStale || last?.status === 'failed' || last?.status === 'unavailable' ? 'failed' : 'plain',
    /** Whether the last step produced the outcome. */
    changed: last !== undefined && frame.last?.node === name && completesOperation(frame.last, last.id),
    active: focus.nodes.includes(name),
    selected: name === selected,
  } as const
}

/** Whether a get returned before the displayed put started, which makes the get irrelevant to that put. */
function precedesShownPut(lastOperation: ShownOperation, { frame, shown }: QuorumDrawingContext): boolean {
  if (lastOperation.do === 'put' || lastOperation.id === shown.get?.id || shown.put === undefined) return false
  const returned_us = findOperationById(frame.operations, lastOperation.id)?.returned_us
  const begun_us = findOperationById(frame.operations, shown.put.id)?.invoked_us ?? 0
  return returned_us !== undefined && returned_us <= begun_us
}

/** The height of a client's box, in pixels before zoom. */
const BOX_HEIGHT = 42
/** A box that is narrower than this uses less padding. */
const MIN_NORMAL_WIDTH = 160
/** The total horizontal padding of a box, and the width of one character, in pixels. */
const TEXT_METRICS = { normal: { padding: 34, charWidth: 9.2 }, narrow: { padding: 18, charWidth: 9 } }
/** The width of the arrow before the outcome, in characters. */
const ARROW_CHARS = 3
/** The outcome of an operation is left out if the box has space for fewer characters than this. */
const MIN_TEXT_CHARS = 2
/** Names up to this length are not truncated to make space for the operation. */
const MIN_NAME_CHARS = 10

type ShownOperation = DisplayedQuorumPut | DisplayedQuorumGet

function formatCall(operation: ShownOperation, longest = Infinity): string {
  const key = truncateLabel(operation.key, longest)
  return operation.do === 'put' ? `put(${key}, ${truncateLabel(operation.value, longest)})` : `get(${key})`
}

/**
 * Returns the longest text for a call that fits: the whole call, such as `put(k14, v2)`, a shortened call, only the
 * verb, or an empty string.
 */
function fitCall(operation: ShownOperation, availableChars: number): string {
  const forms = [formatCall(operation), formatCall(operation, 8), formatCall(operation, 5), operation.do]
  return forms.find((text) => text.length <= availableChars) ?? ''
}

/** Whether the client's operation returned in this step. */
function completesOperation({ before, after }: Step, id: OperationId): boolean {
  const last = (state: unknown) => (state as Partial<QuorumClientState> | undefined)?.returned?.at(-1)
  return last(after) === id && last(before) !== id
}
