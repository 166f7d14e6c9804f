import type { MessageId } from '../../../engine/kernel/instruction.ts'
import type { MesosMessage } from '../../../protocols/mesos/messages.ts'
import type { ResourcesOnAgent } from '../../../protocols/mesos/resources.ts'
import type { MesosNodeState } from '../../../protocols/mesos/state.ts'
import { clamp, type PixelRect, type Point } from '../../../scene/graphics/geometry.ts'
import { type MessageAppearance, visibleMessages } from '../../../scene/visibleMessages.ts'
import { getUnansweredOffers } from '../model/openOffers.ts'
import type { MesosFrame } from '../typedRun.ts'
import type { MesosStageLayout } from './stageLayout.ts'

/**
 * An offer drawn as a card. It is either in flight from the master to the framework, or waiting for the framework's
 * answer.
 */
export interface OfferCardShape {
  readonly id: string
  /** The ID of the message that carries the offer. Undefined once the offer has arrived. */
  readonly message: MessageId | undefined
  readonly framework: string
  readonly rows: readonly ResourcesOnAgent[]
  /** The number of offered agents that do not fit on the card. */
  readonly more: number
  readonly box: PixelRect
  /** The point where the card leaves the master. `end` is where it reaches the framework. */
  readonly start: Point
  readonly end: Point
  readonly tone: MessageAppearance['tone'] | 'open'
  readonly arrives: boolean
  readonly sentNow: boolean
  /** Whether the card stays visible after it arrives, because the user will answer it. */
  readonly stays: boolean
  /** Whether the offer has arrived and the framework's scheduler, not the user, is still deciding how to answer. */
  readonly thinks?: boolean
}

/**
 * The maximum number of offers that are drawn as cards. More cards would cover the figure, so further offers are drawn
 * like other messages.
 */
const MAX_OFFER_CARDS = 2

const isManual = (state: MesosNodeState | undefined) => state?.role === 'framework' && state.policy === 'manual'

/** Returns cards for the offers in flight, followed by the offers that are waiting for an answer. */
export function buildOfferCardShapes(frame: MesosFrame, layout: MesosStageLayout): OfferCardShape[] {
  // At first, each card has one row for every offered agent. The rows that do not fit on the card are removed below.
  const cards: Omit<OfferCardShape, 'box' | 'start' | 'end' | 'more'>[] = []
  for (const { record, look } of visibleMessages(frame)) {
    const message = record.message as MesosMessage
    if (message.kind !== 'offer') continue
    cards.push({
      id: `message ${record.id}`,
      message: record.id,
      framework: String(record.to),
      rows: message.parts,
      ...look,
      stays: isManual(frame.state(record.to)),
    })
  }
  for (const framework of layout.frameworks.keys()) {
    for (const offer of getUnansweredOffers(frame, framework)) {
      cards.push({
        id: `offer ${offer.id}`,
        message: undefined,
        framework,
        rows: offer.parts,
        tone: 'open',
        arrives: false,
        sentNow: false,
        stays: true,
        thinks: !isManual(frame.state(framework)),
      })
    }
  }
  return cards.slice(0, MAX_OFFER_CARDS).map((card, i) => {
    const all = card.rows
    const shown = all.length > layout.ticketRows ? layout.ticketRows - 1 : layout.ticketRows
    return {
      ...card,
      rows: all.slice(0, shown),
      more: Math.max(0, all.length - shown),
      ...layOutCard(card.framework, i, layout),
    }
  })
}

function layOutCard(framework: string, index: number, { ticket, master, frameworks, zoom }: MesosStageLayout) {
  const shift = index * 26 * zoom
  const box = { ...ticket, x: ticket.x + shift, y: ticket.y + shift }
  const target = frameworks.get(framework) ?? master
  const maxOffset = target.width / 2 - 16 * zoom
  const middle = target.x + target.width / 2
  const towards = clamp(box.x + box.width / 2 - middle, -maxOffset, maxOffset)
  return {
    box,
    start: { x: master.x + master.width, y: master.y + master.height / 2 },
    end: { x: middle + towards, y: target.y + target.height },
  }
}
