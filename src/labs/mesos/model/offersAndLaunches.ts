import { isNodeUp } from '../../../engine/kernel/world.ts'
import { mesosLeaderOf } from '../../../protocols/mesos/leader.ts'
import type { MesosMessage } from '../../../protocols/mesos/messages.ts'
import type { ResourcesOnAgent } from '../../../protocols/mesos/resources.ts'
import type { MesosMasterState, OfferReply, TaskLaunch } from '../../../protocols/mesos/state.ts'
import { type VisibleMessage, visibleMessages } from '../../../scene/visibleMessages.ts'
import type { MesosFrame } from '../typedRun.ts'

/** A task in flight to an agent, and the message that carries it. */
export interface LaunchInFlight extends TaskLaunch, VisibleMessage {
  /** Whether the master has forwarded the task. Until then, the task is only part of the framework's reply. */
  readonly isForwarded: boolean
}

export function listLaunchesInFlight(frame: MesosFrame): LaunchInFlight[] {
  return visibleMessages(frame).flatMap((visible) => {
    const message = visible.record.message as MesosMessage
    if (visible.look.tone === 'lost') return []
    const launches = message.kind === 'accept' ? message.launches : message.kind === 'runTask' ? [message.launch] : []
    return launches.map((launch) => ({ ...launch, ...visible, isForwarded: message.kind === 'runTask' }))
  })
}

/** One agent's resources in an offer. */
export interface OfferedPart extends ResourcesOnAgent {
  readonly framework: string
  readonly reply: OfferReply | undefined
  /** False in the step in which the master receives the reply. */
  readonly isOpen: boolean
}

/**
 * Returns the parts of the master's open offers, by agent. An offer is also included in the step that closes it with a
 * reply, because that step's sentence describes the offer. A crashed master has no offers.
 */
export function getOfferedPartsByAgent(frame: MesosFrame): ReadonlyMap<string, OfferedPart> {
  const { last, inFlight } = frame
  const leader = mesosLeaderOf(frame)
  if (!isNodeUp(frame, leader)) return new Map()
  const { offers } = frame.state(leader) as MesosMasterState
  const step = last?.node === leader ? last : undefined
  const earlier = (step?.before as MesosMasterState | undefined)?.offers ?? offers
  const replies = [step?.input, ...inFlight.map(({ message }) => message)] as (MesosMessage | undefined)[]
  return new Map(
    [...earlier, ...offers].flatMap(({ id, framework, parts }) => {
      const reply = replies.find(
        (message): message is OfferReply =>
          (message?.kind === 'accept' || message?.kind === 'decline') && message.offers.includes(id),
      )
      const isOpen = offers.some((offer) => offer.id === id)
      return isOpen || reply ? parts.map((part) => [part.agent, { ...part, framework, reply, isOpen }]) : []
    }),
  )
}
