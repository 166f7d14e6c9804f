import type { Step } from '../../../engine/record/step.ts'
import { hasReceivedSequenceNumber } from '../../../protocols/dht/duplicateSuppression.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { KademliaCandidate, KademliaNodeState } from '../../../protocols/overlays/kademlia/buckets.ts'
import type { OverlayCommand, OverlayMessage, OverlayMessageOf } from '../../../protocols/overlays/messages.ts'
import type { ForwardedOverlayQuery, OverlayKeyOperation, OverlayNodeState } from '../../../protocols/overlays/peer.ts'
import type { OverlaySettings } from '../../../protocols/overlays/settings.ts'
import type { OverlayFrame } from '../typedRun.ts'

/** A node that a query has visited. */
export interface VisitedOverlayNode {
  readonly id: DhtId
  /** The node's state when it made its routing decision. */
  readonly state: OverlayNodeState
  /** The query as the node forwarded it, and its receiver. Undefined if the node did not forward the query. */
  readonly forwarded?: { readonly query: ForwardedOverlayQuery; readonly to: DhtId }
}

/** The request that a frame shows, and its progress up to that frame. */
export interface OverlayRequestProgress {
  readonly task: OverlayKeyOperation
  readonly origin: DhtId
  /** The nodes visited by a query that is forwarded from node to node. Empty for Kademlia. */
  readonly hops: readonly VisitedOverlayNode[]
  /** The candidates of a Kademlia lookup, the closest first. */
  readonly candidates: readonly KademliaCandidate[]
}

/**
 * How many earlier steps are searched for the Kademlia lookup to display. All effects of a lookup follow within this
 * many steps, and a longer search would slow down the page.
 */
const MAX_LOOK_BACK_STEPS = 64

type OverlayStep = Step<OverlayNodeState>

export function findDisplayedOverlayRequest(
  frame: OverlayFrame,
  { overlay }: OverlaySettings,
): OverlayRequestProgress | undefined {
  if (frame.last === undefined) return frame.next && getRequestStartedIn(frame.next)
  if (overlay === 'kademlia') return findKademliaLookup(frame)
  const inFlight = frame.inFlight.find(({ message }) => queryIn(message) !== undefined)
  return (
    traceRoutedQuery(frame, frame.last) ??
    (inFlight && traceRoutedQuery(frame, frame.recording.step(inFlight.sentStep)))
  )
}

function getRequestStartedIn({ kind, input, node }: OverlayStep): OverlayRequestProgress | undefined {
  const command = input as OverlayCommand
  if (kind !== 'command' || command.do === 'repair') return undefined
  const origin = node as DhtId
  return {
    task: { do: command.do, key: command.do === 'join' ? origin : command.key },
    origin,
    hops: [],
    candidates: [],
  }
}

const queryIn = (message: unknown): ForwardedOverlayQuery | undefined =>
  (message as Partial<OverlayMessageOf<'route'>> | null)?.query

function findForwardedQuery(
  { recording }: OverlayFrame,
  { sent }: OverlayStep,
  origin?: ForwardedOverlayQuery,
): VisitedOverlayNode['forwarded'] {
  for (const id of sent) {
    const record = recording.message(id)
    const query = queryIn(record?.message)
    if (query && (origin === undefined || origin.request === query.request)) return { query, to: record?.to as DhtId }
  }
  return undefined
}

/** Yields a step, then the step that caused it, and so on. */
function* causalChain({ recording }: OverlayFrame, first: OverlayStep | undefined): Generator<OverlayStep> {
  for (let step = first; step !== undefined;) {
    yield step
    const cause = step.messageId === null ? step.causedBy : recording.message(step.messageId)?.sentStep
    step = cause == null || cause >= step.index ? undefined : recording.step(cause)
  }
}

function discardsDuplicate({ kind, before, input, from }: OverlayStep): boolean {
  if (kind !== 'message' || before === undefined) return false
  const { sequence } = input as OverlayMessage
  return sequence !== undefined && hasReceivedSequenceNumber(before, from as DhtId, sequence)
}

function traceRoutedQuery(frame: OverlayFrame, last: OverlayStep | undefined): OverlayRequestProgress | undefined {
  const hops: VisitedOverlayNode[] = []
  let query: ForwardedOverlayQuery | undefined
  for (const step of causalChain(frame, last)) {
    // Skip a step in which a node discards a duplicate query. The node does not forward that query, so the figure would
    // wrongly show it as the end of the path, which is the key's owner.
    if (discardsDuplicate(step)) continue
    const id = step.node as DhtId
    const passed = findForwardedQuery(frame, step, query)
    query ??= passed?.query ?? (step.kind === 'message' ? queryIn(step.input) : undefined)
    if (query === undefined) {
      const started = getRequestStartedIn(step)
      if (started && step.before?.isMember) return { ...started, hops: [{ id, state: step.before }] }
      continue
    }
    const isNewcomer = query.errand.do === 'join' && id === query.origin
    // After a timeout, a node chooses a next hop again. Only its latest choice is shown.
    if (step.before?.isMember && !isNewcomer && hops[0]?.id !== id)
      hops.unshift({ id, state: step.before, forwarded: passed })
    if (id === query.origin && passed?.query.path.length === 1) break
  }
  return query && { task: query.errand, origin: query.origin, hops, candidates: [] }
}

function findKademliaLookup({ recording, cursor }: OverlayFrame): OverlayRequestProgress | undefined {
  const latest = (state: OverlayNodeState | undefined) => (state as KademliaNodeState | undefined)?.underWay?.at(-1)
  for (let index = cursor; index > Math.max(0, cursor - MAX_LOOK_BACK_STEPS); index--) {
    const step = recording.step(index) as OverlayStep
    const running = latest(step.after)
    const search = running ?? latest(step.before)
    if (search === undefined && step.kind === 'command') return getRequestStartedIn(step)
    if (search === undefined) continue
    // A finished lookup is removed from the node's state. Rebuild it from the previous state and the final reply or
    // timeout.
    const ended = step.before?.waiting?.find(
      (item) => !step.after?.waiting?.some(({ request }) => request === item.request),
    )
    const candidates = search.candidates.map(
      (candidate): KademliaCandidate =>
        running || candidate.id !== ended?.to
          ? candidate
          : { ...candidate, status: step.kind === 'timer' ? 'silent' : 'answered' },
    )
    return { task: search.errand, origin: step.node as DhtId, hops: [], candidates }
  }
  return undefined
}

/** Whether the request looks for a key. A join or a bucket refresh looks for a node ID instead. */
export const isRequestTargetAKey = ({ task }: OverlayRequestProgress): boolean =>
  task.do !== 'join' && task.do !== 'refresh'

export const formatRequestTarget = (request: OverlayRequestProgress): string =>
  `${isRequestTargetAKey(request) ? 'key ' : ''}${request.task.key}`
