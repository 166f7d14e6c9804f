import { useRef } from 'react'
import { findByName } from '../../../engine/text/collections.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect, Point } from '../../../scene/graphics/geometry.ts'
import { FigureArrow } from '../../../ui/marks/FigureArrow.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { locateOfferCard, OFFER_CARD_PADDING, OFFER_CELLS_MARGIN, type OfferCardShape } from '../layout/offerCards.ts'
import { heightOfResourceCells } from '../layout/resourceCells.ts'
import { getFrameworkColors } from '../model/frameworkStyle.ts'
import type { OfferNote } from '../model/offerRows.ts'
import { MESOS_TITLE, MesosHighlightedText, MesosMovingShapes, PATH_AHEAD } from './figureParts.tsx'
import styles from './MesosFigure.module.css'
import type { MesosFigureProps } from './MesosMasterCard.tsx'
import { MessageFollower } from './MessageFollower.tsx'
import { type MesosMessageOpener, propsOfMesosMessageShape } from './messageHandlers.ts'
import { ResourceCells } from './ResourceCells.tsx'

interface OfferCardsProps extends MesosFigureProps {
  onOpenMessage?: MesosMessageOpener | undefined
}

const NOTCH_RADIUS = 5
const CORNER_RADIUS = 10
/** No message has this ID, so a card that no message carries holds still. */
const NO_MESSAGE = -1

/** Draws each offer as one card, which travels to its framework and returns with the framework's choice. */
export function OfferCards(props: OfferCardsProps) {
  const { offerCards, showsMessages } = props.scene
  return (
    <g className={styles.figure}>
      {offerCards.map((card) => showsMessages && <OfferTrack key={card.id} card={card} />)}
      {offerCards.map((card) => (
        <OfferCard key={card.id} card={card} {...props} />
      ))}
    </g>
  )
}

/** The arrow points to the node that receives the card next. */
function OfferTrack({ card: { track, stage, message, identity } }: { card: OfferCardShape }) {
  if (stage === 'returned') return null
  if (stage === 'held') return <FigureArrow path={{ corners: track }} tone="muted" width={1.5} head="none" />
  return (
    <FigureArrow
      {...PATH_AHEAD}
      color={stage === 'answered' ? getFrameworkColors(identity).ink : undefined}
      path={{ corners: stage === 'sent' ? track : track.toReversed() }}
      data-sent-now={message?.look.sentNow}
    />
  )
}

function OfferCard({ card, scene, onOpenMessage }: OfferCardsProps & { card: OfferCardShape }) {
  const { id, framework, identity, stage, reply, message, box, headerHeight, rows, route, rest } = card
  const group = useRef<SVGGElement>(null)
  // A reply travels along the route in reverse.
  const toRoute = (t: number) => (stage === 'answered' ? 1 - t : t)
  const draw = (t: number) => {
    const located = locateOfferCard(card, toRoute(t))
    group.current?.setAttribute('transform', `translate(${located.box.x - box.x} ${located.box.y - box.y})`)
    group.current?.toggleAttribute('data-at-master', !located.showsReasons)
  }
  const { ink, tint } = getFrameworkColors(identity)
  const isAwaited = stage === 'held' && scene.awaitedAnswer?.framework === framework
  const line = reply ? ink : 'var(--msg)'
  const verb = reply?.kind === 'accept' && reply.launches.length > 0 ? 'accepts' : 'declines'
  const titles = reply
    ? [`Offer: ${framework} ${verb}`, `${framework} ${verb}`, `${identity.letters} ${verb}`]
    : [`Offer to ${framework}`, `Offer to ${identity.letters}`, 'Offer']
  const cuts = rows.slice(1).map((row) => row.box.y)
  const hasHighRows = card.format.noteLines > 0
  const { x, y, width } = box
  const r = CORNER_RADIUS
  // The cells of a new offer slide in from the agents while the card is still on the master.
  const fromHome = { x: x - (route[0]?.x ?? x), y: y - (route[0]?.y ?? y) }
  const findCellSource = (agent: string | undefined): Point | undefined => {
    const at = stage === 'sent' && message?.look.sentNow && findByName(scene.layout.agents, agent ?? '')?.cellsAt
    return at ? { x: at.x + fromHome.x, y: at.y + fromHome.y } : undefined
  }
  return (
    <>
      {' '}
      <g
        ref={group}
        data-offer={id}
        data-ticket={framework}
        {...(message && propsOfMesosMessageShape(message.record.id, onOpenMessage))}
      >
        <path d={getTicketOutline(box, hasHighRows ? cuts : [])} fill="var(--paper)" />
        <path
          d={`M${x} ${y + headerHeight}V${y + r}q0 ${-r} ${r} ${-r}H${x + width - r}q${r} 0 ${r} ${r}V${y + headerHeight}z`}
          fill={isAwaited ? 'var(--msg)' : reply ? tint : 'var(--msg-tint)'}
        />
        <path d={getTicketOutline(box, hasHighRows ? cuts : [])} fill="none" stroke={line} strokeWidth={2} />
        {hasHighRows && (
          <path
            d={cuts.map((at) => `M${x + 12} ${at}h${width - 24}`).join('')}
            stroke={line}
            strokeWidth={1.25}
            strokeLinecap="round"
            strokeDasharray="1 6"
          />
        )}
        <FigureText
          x={x + width / 2}
          y={y + headerHeight / 2 + 0.5}
          text={titles}
          width={width - 12}
          size={headerHeight > 24 ? 14 : 13}
          weight={650}
          anchor="middle"
          fill={isAwaited ? 'var(--on-msg)' : reply ? ink : 'var(--msg-ink)'}
        />
        {rows.map((row) => (
          <OfferCardRow key={row.name} {...{ card, row }} cellSource={findCellSource(row.agent)} />
        ))}
      </g>
      {onOpenMessage && <MessageFollower id={message?.record.id ?? NO_MESSAGE} rest={toRoute(rest)} draw={draw} />}
    </>
  )
}

/** A long name leaves the rest of its line to the amount. */
const MAX_NAME_SHARE = 0.6

interface OfferCardRowProps {
  card: OfferCardShape
  row: OfferCardShape['rows'][number]
  /** The place from which the cells slide into the card. */
  cellSource: Point | undefined
}

function OfferCardRow({ card: { format, scale, identity, reply }, row, cellSource }: OfferCardRowProps) {
  const { name, box, marks, reasons, isHighlighted } = row
  const { lineHeight, noteLines, padding } = format
  const size = lineHeight >= 20 ? 14 : 13
  const [x, right] = [box.x + OFFER_CARD_PADDING, box.x + box.width - OFFER_CARD_PADDING / 2]
  const titleY = box.y + padding + lineHeight / 2
  const shownName = truncateTextToWidth(name, MAX_NAME_SHARE * (right - x), size)
  const afterName = x + estimateTextWidth(shownName, size) + 7
  const cellsY = titleY + lineHeight / 2 + OFFER_CELLS_MARGIN
  const notesY = titleY + lineHeight + (scale ? heightOfResourceCells(scale) + 2 * OFFER_CELLS_MARGIN : 0)
  // In a row of one line, the framework's choice takes the place of the amount.
  const isAmountReplaced = noteLines === 0 && marks.length > 0 && (reply !== undefined || !isHighlighted)
  const notesX = isAmountReplaced ? afterName : x
  const drawNotes = (notes: readonly OfferNote[]) =>
    notes
      .slice(0, isAmountReplaced ? 1 : noteLines)
      .map(({ texts, isChosen }, i) => (
        <FigureText
          key={i}
          x={notesX}
          y={isAmountReplaced ? titleY : notesY + i * lineHeight}
          text={texts}
          width={right - notesX}
          size={size}
          weight={isChosen ? 620 : 450}
          {...(isChosen ? { fill: getFrameworkColors(identity).ink } : { tone: 'muted' })}
        />
      ))
  return (
    <g data-offered={row.agent}>
      <FigureText {...MESOS_TITLE} x={x} y={titleY} text={shownName} size={size} />
      {!isAmountReplaced && (
        <MesosHighlightedText
          x={afterName}
          y={titleY}
          text={firstTextThatFits(row.amounts, right - afterName, size) ?? ''}
          {...{ size, isHighlighted }}
          padding={lineHeight >= 20 ? 3 : 1}
          weight={isHighlighted ? 600 : 450}
          tone={isHighlighted ? 'strong' : 'plain'}
        />
      )}
      {scale && (
        <MesosMovingShapes
          during={cellSource !== undefined && 'changing'}
          offset={cellSource && { x: cellSource.x - x, y: cellSource.y - cellsY }}
        >
          <ResourceCells x={x} y={cellsY} scale={scale} groups={row.cells} />
        </MesosMovingShapes>
      )}
      {reasons.length > 0 && <g className={styles.reasons}>{drawNotes(reasons)}</g>}
      <g className={reasons.length > 0 ? styles.marks : undefined} opacity={reasons.length > 0 ? 0 : undefined}>
        {drawNotes(marks)}
      </g>
    </g>
  )
}

/** Returns the SVG path of a rounded rectangle with round notches at the heights in `cuts`. */
function getTicketOutline({ x, y, width, height }: PixelRect, cuts: readonly number[]): string {
  const r = CORNER_RADIUS
  const notches = (heights: readonly number[], radius: number) =>
    heights.map((at) => `V${at - radius}a${NOTCH_RADIUS} ${NOTCH_RADIUS} 0 0 0 0 ${2 * radius}`).join('')
  const rightSide = `H${x + width - r}q${r} 0 ${r} ${r}${notches(cuts, NOTCH_RADIUS)}V${y + height - r}q0 ${r} ${-r} ${r}`
  const leftSide = `H${x + r}q${-r} 0 ${-r} ${-r}${notches(cuts.toReversed(), -NOTCH_RADIUS)}V${y + r}q0 ${-r} ${r} ${-r}`
  return `M${x + r} ${y}${rightSide}${leftSide}z`
}
