import type { MesosHandlerContext } from '../facts.ts'
import type { FrameworkState, OfferReply } from '../state.ts'
import { shallowCopyEach } from '../state.ts'

/** Sends a reply to offers, and keeps it until the master's heartbeats no longer list those offers as open. */
export function sendOfferReply(f: FrameworkState, answer: OfferReply, ctx: MesosHandlerContext): void {
  f.answers.push(answer)
  ctx.send(f.master, copyOfferReply(answer))
}

/** Returns a deep copy, because a message must not share objects with a node's state. */
export const copyOfferReply = (answer: OfferReply): OfferReply =>
  answer.kind === 'accept'
    ? { ...answer, offers: [...answer.offers], launches: shallowCopyEach(answer.launches) }
    : { ...answer, offers: [...answer.offers], agents: answer.agents && [...answer.agents] }
