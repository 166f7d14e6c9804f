import type { OperationId } from '../../../engine/kernel/role.ts'
import { findOperationById } from '../../../engine/kernel/world.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { QuorumClientState, QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { classifyQuorumOperationResult } from '../../../protocols/quorum/result.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { lastOperationOfClient, type ReadViewModel, type WriteViewModel } from '../model/displayedOperations.ts'
import { findWriteMissedByRead, summarizeMissedPut } from '../model/missedPut.ts'
import { formatGetResult, formatPutStatus } from '../text.ts'
import type { QuorumDrawingContext } from './replicaShapes.ts'
import type { ClientBoxBounds } from './stageLayout.ts'

/** A client's box, showing its latest operation. */
export type QuorumClientShape = ReturnType<typeof layOutQuorumClient>

export function layOutQuorumClient(name: QuorumNodeName, box: ClientBoxBounds, scene: QuorumDrawingContext) {
  const { frame, shown, focus, selected, cast, labelled = false } = scene
  const isDown = frame.status(name) === 'crashed'
  const lastOperation = lastOperationOfClient(frame, name, shown.key)
  // A get that returned before the displayed put began is normally hidden. In a run with a partition it stays visible,
  // because it is the latest result on that client's side.
  const last =
    lastOperation !== undefined && precedesShownPut(lastOperation, scene) && !labelled ? undefined : lastOperation
  const missed = last === undefined || isPut(last) ? undefined : findWriteMissedByRead(frame, last)
  const isStale = missed !== undefined
  const operation = last && findOperationById(frame.operations, last.id)
  const label = (labelled && operation && classifyQuorumOperationResult(operation)) || undefined
  const maxChars = maxCharsIn(box)
  const maxNameChars = last === undefined ? maxChars : Math.max(MIN_NAME_CHARS, Math.floor(maxChars / 2))
  const shortName = truncateLabel(name, Math.min(maxChars, maxNameChars))
  const fullOutcome =
    last === undefined || last.status === 'pending'
      ? ''
      : isStale && label === undefined
        ? `stale ${truncateLabel(formatOutcome(last), 8)}`
        : truncateLabel(formatOutcome(last), 14)
  const outcome = fitOrOmit(fullOutcome, maxChars - shortName.length - ARROW_CHARS)
  const availableChars = maxChars - shortName.length - (outcome === '' ? 0 : outcome.length + ARROW_CHARS)
  return {
    ...box,
    name,
    /** The name, truncated to fit. */
    shortName,
    /** The distance from the box's left edge to the name. It does not depend on the text after the name. */
    inset: insetOf(box),
    title: [
      name,
      isDown ? ', down' : '',
      last ? `: ${formatCall(last)}` : '',
      fullOutcome && ` → ${fullOutcome}`,
      isStale ? `: ${summarizeMissedPut(missed)}` : '',
    ].join(''),
    /** The latest operation, such as `put(k14, v2)`. */
    call: last === undefined ? '' : fitCall(last, availableChars),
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
  if (isPut(lastOperation) || lastOperation.id === shown.get?.id || shown.put === undefined) return false
  const returned_us = findOperationById(frame.operations, lastOperation.id)?.returned_us
  const begun_us = findOperationById(frame.operations, shown.put.id)?.invoked_us ?? 0
  return returned_us !== undefined && returned_us <= begun_us
}

/** The normal height of a client's box, its total horizontal padding, and the width of one character. */
const BOX_HEIGHT = 42
const PADDING = 34
const CHAR_WIDTH = 9.2
/** A box that is narrower than `NARROW.below` pixels uses this smaller padding and character width. */
const NARROW = { below: 160, padding: 18, letter: 9 } as const
/** The width of the arrow before the outcome, in characters. */
const ARROW_CHARS = 3
/** An outcome with fewer characters than this is omitted. */
const MIN_TEXT_CHARS = 2
/** Names up to this length are not truncated to make space for the operation. */
const MIN_NAME_CHARS = 10

const scaleOf = ({ height }: ClientBoxBounds) => Math.max(1, height / BOX_HEIGHT)
const isNarrow = (box: ClientBoxBounds) => box.width < NARROW.below * scaleOf(box)

const insetOf = (box: ClientBoxBounds): number => (isNarrow(box) ? NARROW.padding : PADDING) / 2

function maxCharsIn(box: ClientBoxBounds): number {
  const { padding, letter } = isNarrow(box) ? NARROW : { padding: PADDING, letter: CHAR_WIDTH }
  return Math.floor((box.width - padding) / (letter * scaleOf(box)))
}

/** Truncates a text to fit. Returns an empty string if too little would remain. */
const fitOrOmit = (text: string, availableChars: number): string =>
  availableChars < MIN_TEXT_CHARS ? '' : truncateLabel(text, availableChars)

type ShownOperation = WriteViewModel | ReadViewModel

const isPut = (operation: ShownOperation): operation is WriteViewModel => 'value' in operation

function formatCall(operation: ShownOperation, longest = Number.POSITIVE_INFINITY): string {
  const key = truncateLabel(operation.key, longest)
  return isPut(operation) ? `put(${key}, ${truncateLabel(operation.value, longest)})` : `get(${key})`
}

/** Returns the longest form of the call that fits: with its key and value, only its name, or nothing. */
function fitCall(operation: ShownOperation, availableChars: number): string {
  const found = [formatCall(operation), formatCall(operation, 8), formatCall(operation, 5)].find(
    (text) => text.length <= availableChars,
  )
  return found ?? (availableChars < 'put'.length ? '' : isPut(operation) ? 'put' : 'get')
}

function formatOutcome(operation: ShownOperation): string {
  return isPut(operation) ? formatPutStatus(operation.status) : formatGetResult(operation.status, operation.copy)
}

/** Whether the client's operation returned in this step. */
function completesOperation({ before, after }: Step<unknown>, id: OperationId): boolean {
  const last = (state: unknown) => (state as Partial<QuorumClientState> | undefined)?.returned?.at(-1)
  return last(after) === id && last(before) !== id
}
