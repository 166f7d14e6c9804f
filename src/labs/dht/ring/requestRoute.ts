import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { NarratableProtocol } from '../../../narration/stepSentence.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { messagesMentionedInNarration } from '../../../scene/visibleMessages.ts'

/** One delivered message on the route of a request. */
export interface ForwardedRequestHop {
  readonly from: Address
  readonly to: Address
  /** Whether the sender took this hop after a timeout. */
  readonly isRetry?: boolean
}

/** Returns the sender and the receiver of each message. */
export const listMessageEndpoints = (messages: readonly ForwardedRequestHop[]): DhtId[] =>
  messages.flatMap(({ from, to }) => [from, to] as DhtId[])

export const MAX_DRAWN_REQUEST_HOPS = 64

/**
 * Returns the hops that the current request has taken so far, oldest first. The hops are messages with the same label,
 * each caused by the previous one. A long route omits its oldest hops.
 *
 * The route is still returned while the reply is in flight and in the step where it arrives. The result is empty if the
 * request was never forwarded, unless `includesSingleHop` is set.
 */
export function findHopsOfCurrentRequest(
  frame: Frame,
  { label: labelOf }: NarratableProtocol,
  includesSingleHop = false,
): ForwardedRequestHop[] {
  const dropped = frame.last?.kind === 'drop' ? frame.recording.message(frame.last.messageId ?? -1) : undefined
  const inFlight = dropped ?? messagesMentionedInNarration(frame)[0]
  const arrived = frame.last && isMessage(frame.last) ? frame.last : undefined
  const head = inFlight?.message ?? arrived?.input
  if (head === undefined) return []
  const before = sendingStep(frame, inFlight === undefined ? arrived?.causedBy : inFlight.sentStep)

  const isAnswer = before && isMessage(before) && labelOf(before.input) !== labelOf(head)
  const route: ForwardedRequestHop[] = []
  let step = inFlight !== undefined || isAnswer ? before : arrived
  const label = step && labelOf(step.input)
  while (step && isMessage(step) && labelOf(step.input) === label && route.length < MAX_DRAWN_REQUEST_HOPS) {
    const isRetry = frame.recording.step(step.causedBy ?? 0)?.kind === 'timer'
    route.unshift({ from: step.from as Address, to: step.node as Address, ...(isRetry && { isRetry }) })
    step = sendingStep(frame, step.causedBy)
  }
  const isForwarded = route.length > 1 || (inFlight !== undefined && !isAnswer && route.length === 1)
  return isForwarded || (includesSingleHop && isAnswer) ? route : []
}

function isMessage(step: Step): boolean {
  return step.kind === 'message' || step.kind === 'lost'
}

/** Returns the step that sent a message. For a retry after timeouts, returns the step that set the first timer. */
function sendingStep({ recording }: Frame, sentStep: number | null | undefined): Step | undefined {
  let step = sentStep == null ? undefined : recording.step(sentStep)
  while (step?.kind === 'timer' && step.causedBy !== null) step = recording.step(step.causedBy)
  return step
}
