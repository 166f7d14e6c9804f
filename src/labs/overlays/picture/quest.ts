import type { Frame } from '../../../engine/record/frame.ts'
import type { Step } from '../../../engine/record/step.ts'
import { hasReceived } from '../../../protocols/dht/duplicateSuppression.ts'
import type { Id } from '../../../protocols/dht/identifiers.ts'
import type { Candidate, KademliaState } from '../../../protocols/overlays/kademlia/buckets.ts'
import type { Message, OverlayCommand, OverlayMessage } from '../../../protocols/overlays/messages.ts'
import type { Errand, Peer, Query } from '../../../protocols/overlays/peer.ts'
import type { Rules } from '../../../protocols/overlays/rules.ts'

/** A node that has had a query. */
export interface Station {
  readonly id: Id
  /** As it was when it decided. */
  readonly state: Peer
  /** The query as it was passed on, and to whom. */
  readonly passed?: { readonly query: Query; readonly to: Id }
}

/** The errand that a frame is about, as far as it has come. */
export interface Quest {
  readonly errand: Errand
  readonly origin: Id
  /** Of a query that goes from node to node. */
  readonly stations: readonly Station[]
  /** Of Kademlia's search, the nearest first. */
  readonly candidates: readonly Candidate[]
}

/** What has come of an errand is at most so many steps after it; a longer look back would slow every step. */
const LOOK_BACK = 64

export function questOf(frame: Frame<Peer>, { overlay }: Rules): Quest | undefined {
  if (frame.last === undefined) return frame.next && askedIn(frame.next)
  if (overlay === 'kademlia') return searchAt(frame)
  const flying = frame.inFlight.find(({ message }) => queryIn(message) !== undefined)
  return queryAt(frame, frame.last) ?? (flying && queryAt(frame, frame.recording.step(flying.sentStep)))
}

function askedIn({ kind, input, node }: Step<Peer>): Quest | undefined {
  const command = input as OverlayCommand
  if (kind !== 'command' || command.do === 'repair') return undefined
  const origin = node as Id
  return {
    errand: { do: command.do, key: command.do === 'join' ? origin : command.key },
    origin,
    stations: [],
    candidates: [],
  }
}

const queryIn = (message: unknown): Query | undefined => (message as Partial<Message<'route'>> | null)?.query

function passedIn({ recording }: Frame<Peer>, { sent }: Step<Peer>, origin?: Query): Station['passed'] {
  for (const id of sent) {
    const record = recording.message(id)
    const query = queryIn(record?.message)
    if (query && (origin === undefined || origin.request === query.request)) return { query, to: record?.to as Id }
  }
  return undefined
}

/** A step, the one that caused it, and so on. */
function* causes({ recording }: Frame<Peer>, first: Step<Peer> | undefined): Generator<Step<Peer>> {
  for (let step = first; step !== undefined; ) {
    yield step
    const cause = step.messageId === null ? step.causedBy : recording.message(step.messageId)?.sentStep
    step = cause == null || cause >= step.index ? undefined : recording.step(cause)
  }
}

function discardsDuplicate({ kind, before, input, from }: Step<Peer>): boolean {
  if (kind !== 'message' || before === undefined) return false
  const { sequence } = input as OverlayMessage
  return sequence !== undefined && hasReceived(before, from as Id, sequence)
}

function queryAt(frame: Frame<Peer>, last: Step<Peer> | undefined): Quest | undefined {
  const stations: Station[] = []
  let query: Query | undefined
  for (const step of causes(frame, last)) {
    // A node that discards a duplicate forwards nothing, and would otherwise be drawn as the owner of the key.
    if (discardsDuplicate(step)) continue
    const id = step.node as Id
    const passed = passedIn(frame, step, query)
    query ??= passed?.query ?? (step.kind === 'message' ? queryIn(step.input) : undefined)
    if (query === undefined) {
      const asked = askedIn(step)
      if (asked && step.before?.isMember) return { ...asked, stations: [{ id, state: step.before }] }
      continue
    }
    const isNewcomer = query.errand.do === 'join' && id === query.origin
    // After a timeout a node decides again: its later decision counts.
    if (step.before?.isMember && !isNewcomer && stations[0]?.id !== id)
      stations.unshift({ id, state: step.before, passed })
    if (id === query.origin && passed?.query.path.length === 1) break
  }
  return query && { errand: query.errand, origin: query.origin, stations, candidates: [] }
}

function searchAt({ recording, cursor }: Frame<Peer>): Quest | undefined {
  const latest = (state: Peer | undefined) => (state as KademliaState | undefined)?.underWay?.at(-1)
  for (let index = cursor; index > Math.max(0, cursor - LOOK_BACK); index--) {
    const step = recording.step(index) as Step<Peer>
    const running = latest(step.after)
    const search = running ?? latest(step.before)
    if (search === undefined && step.kind === 'command') return askedIn(step)
    if (search === undefined) continue
    // A search that has ended is in no state: its last answer or timeout is added to what it was before.
    const ended = step.before?.waiting?.find(
      (one) => !step.after?.waiting?.some(({ request }) => request === one.request),
    )
    const candidates = search.candidates.map(
      (one): Candidate =>
        running || one.id !== ended?.to ? one : { ...one, status: step.kind === 'timer' ? 'silent' : 'answered' },
    )
    return { errand: search.errand, origin: step.node as Id, stations: [], candidates }
  }
  return undefined
}

/** Whether a key is sought, and not the place of a node. */
export const seeksKey = ({ errand }: Quest): boolean => errand.do !== 'join' && errand.do !== 'refresh'

export const soughtText = (quest: Quest): string => `${seeksKey(quest) ? 'key ' : ''}${quest.errand.key}`
