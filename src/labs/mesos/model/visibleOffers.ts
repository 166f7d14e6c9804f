import { mesosLeaderOf } from '../../../protocols/mesos/leader.ts'
import type { MesosMessage } from '../../../protocols/mesos/messages.ts'
import { type OfferedResourceList, sumOfferedResourcesByAgent } from '../../../protocols/mesos/resources.ts'
import type { MesosMasterState, OfferReply, ReceivedOffer } from '../../../protocols/mesos/state.ts'
import { type VisibleMessage, visibleMessages } from '../../../scene/visibleMessages.ts'
import type { MesosFrame } from '../typedRun.ts'
import { getUnansweredOffers } from './openOffers.ts'

/** An offer on its round trip. Offers that a framework holds or answers together count as one. */
export interface VisibleOffer {
  /** The ID of the oldest offer. It stays the same during the whole trip. */
  readonly id: number
  readonly framework: string
  readonly parts: OfferedResourceList
  /** `answered`: the reply is in flight. `returned`: the last step delivered the reply to the master. */
  readonly stage: 'sent' | 'held' | 'answered' | 'returned'
  readonly reply?: OfferReply
  /** The offer or the reply, while it is in flight. */
  readonly message?: VisibleMessage
}

const isReply = (message: MesosMessage | undefined): message is OfferReply =>
  message?.kind === 'accept' || message?.kind === 'decline'

/** Returns each offer once, oldest first. A lost message or a duplicate carries no offer. */
export function listVisibleOffers(frame: MesosFrame, frameworks: readonly string[]): VisibleOffer[] {
  const found: VisibleOffer[] = []
  const seen = new Set<number>()
  function add(offers: readonly ReceivedOffer[], details: Omit<VisibleOffer, 'id' | 'parts'>): void {
    const [first] = offers
    if (first === undefined || offers.some(({ id }) => seen.has(id)) || !frameworks.includes(details.framework)) return
    for (const { id } of offers) seen.add(id)
    const parts = [...sumOfferedResourcesByAgent(offers)].map(([agent, amount]) => ({ ...amount, agent }))
    found.push({ ...details, id: first.id, parts })
  }
  function addReply(reply: OfferReply, master: MesosMasterState | undefined, message?: VisibleMessage): void {
    const offers = master?.offers.filter(({ id }) => reply.offers.includes(id)) ?? []
    const framework = offers[0]?.framework ?? ''
    add(offers, { framework, reply, ...(message ? { stage: 'answered', message } : { stage: 'returned' }) })
  }

  for (const framework of frameworks) add(getUnansweredOffers(frame, framework), { framework, stage: 'held' })
  const { last } = frame
  const received = last?.input as MesosMessage | undefined
  if (last?.node === mesosLeaderOf(frame) && isReply(received)) addReply(received, last.before as MesosMasterState)
  const inFlight = visibleMessages(frame).filter(({ look }) => look.tone !== 'lost')
  for (const visible of inFlight) {
    const message = visible.record.message as MesosMessage
    if (isReply(message)) addReply(message, frame.state(visible.record.to) as MesosMasterState, visible)
  }
  for (const visible of inFlight) {
    const message = visible.record.message as MesosMessage
    if (message.kind !== 'offer') continue
    const framework = String(visible.record.to)
    add([{ id: message.offer, parts: [...message.parts] }], { framework, stage: 'sent', message: visible })
  }
  return found.sort((a, b) => a.id - b.id)
}
