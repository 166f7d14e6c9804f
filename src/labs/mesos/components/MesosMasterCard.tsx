import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { type PixelRect, rectCenter, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { paintShape } from '../../../scene/graphics/tones.ts'
import { FigureCard } from '../../../ui/marks/FigureCard.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
import { layOutTicketRowFrame } from '../layout/ticketRowContent.ts'
import type { OfferTicketRow } from '../layout/ticketRows.ts'
import type { MesosScene } from '../scene.ts'
import { formatMesosMasterTitle } from '../text.ts'
import { getCardPropsOfNode, NO_FRAME, OFFER_PAINT } from './figureParts.tsx'
import styles from './MesosFigure.module.css'
import { OfferTicketRowCard } from './OfferTicketRowCard.tsx'

export interface MesosFigureProps {
  scene: MesosScene
}

const NOTCH_RADIUS = 8

/**
 * Draws the master with its record of each agent's free resources. A ticket with one perforated part for each agent
 * encloses the resources that the master offers.
 */
export function MesosMasterCard({ scene }: MesosFigureProps) {
  const { layout, master, rows, receivers, awaitedAnswer, scheduling } = scene
  const box = layout.master
  const isTicket = receivers.length > 0
  const tickets = isTicket ? groupOfferedRows(rows) : []
  const cuts = tickets.flatMap((ticket) => ticket.slice(1).map(({ y }) => y))
  const dividers = rows.filter((row, i) => i > 0 && !row.isOffered && !rows[i - 1]?.isOffered)
  const lineAt = (y: number) => `M${box.x + 16} ${y}h${box.width - 32}`
  const { density } = layOutTicketRowFrame(rows[0]?.box ?? box)
  const isRoomy = density.name === 'roomy'
  // The title sits on the ticket, unless it would cover the text of the row above.
  const titleRow = rows.find((row) => row.isOffered && isRoomy) ?? rows[0]
  const subjects = layout.hasRows ? rows.filter((row) => row.isHighlighted || row.acceptedBy) : []
  const title = formatMesosMasterTitle(master.name)
  const offerTitles = [`Offer${receivers.length > 1 ? 's' : ''} to ${receivers.join(', ')}`, `${title}’s offer`]
  // A narrow figure has no column headings, so only this title names the master.
  if (!layout.isWide && awaitedAnswer === undefined && receivers.length === 1)
    offerTitles.unshift(`${title}’s offer`, title)
  const idleTitles =
    master.status === 'down'
      ? [`${title} crashed`, 'Crashed']
      : layout.isWide
        ? [...(scheduling ? [`Allocation: ${scheduling}`, `Rule: ${scheduling}`, scheduling] : []), 'No open offer']
        : [title]
  const isAwaited = awaitedAnswer !== undefined && isTicket
  const titles = isTicket ? offerTitles : idleTitles
  const size = isRoomy ? 15 : 13
  const text = firstTextThatFits(titles, box.width - (isTicket || !isRoomy ? 18 : 36), size) ?? ''
  const tab = rectCenteredAt(
    { x: rectCenter(box).x, y: (titleRow?.box ?? box).y - 2 },
    estimateTextWidth(text, size) + size + 4,
    2 * size - 3,
  )
  return (
    <FigureCard
      {...getCardPropsOfNode({ ...master, active: master.active === true && !isTicket })}
      {...{ box, density }}
      title=""
      frame={isTicket && rows.every((row) => row.isOffered) ? NO_FRAME : undefined}
      className={styles.clickable}
    >
      {isTicket && (
        <path
          className={styles.frame}
          d={tickets.map(getTicketOutline).join('')}
          {...OFFER_PAINT}
          fill="var(--paper)"
          strokeWidth={1.75}
        />
      )}
      <g strokeWidth={1.25} strokeLinecap="round">
        <path d={dividers.map((row) => lineAt(row.box.y)).join('')} stroke="var(--line)" />
        <path d={cuts.map(lineAt).join('')} stroke="var(--msg)" strokeDasharray="1 6" />
      </g>
      {rows.map((row, i) =>
        master.status === 'down' ? (
          <LostRecord key={row.box.y} row={row} isOneAgent={layout.hasRows} />
        ) : (
          <OfferTicketRowCard
            key={row.box.y}
            row={row}
            isOnlySubject={subjects.length === 1 && subjects[0] === row}
            capacities={scene.rowCapacities}
            agent={layout.hasRows ? scene.agents[i] : undefined}
          />
        ),
      )}
      <g data-ticket={receivers[0]}>
        <LabeledBox
          box={tab}
          shape={
            isAwaited
              ? { fill: 'var(--msg)' }
              : isTicket
                ? OFFER_PAINT
                : paintShape(master.status === 'down' ? 'failed' : 'faint', 1)
          }
          text={text}
          size={size}
          weight={isTicket ? 620 : 500}
          tone={isTicket ? 'message' : 'plain'}
          {...(isAwaited && { fill: 'var(--on-msg)' })}
        />
      </g>
    </FigureCard>
  )
}

/** A crashed master has lost its record of the free resources. */
function LostRecord({ row, isOneAgent }: { row: OfferTicketRow; isOneAgent: boolean }) {
  const { box, density } = layOutTicketRowFrame(row.box)
  const draw = ({ x, y, width }: PixelRect) => (
    <FigureText
      {...{ x, width }}
      y={y + density.lineHeight / 2}
      text={['Record lost, no offers', 'Record lost']}
      size={density.textSize}
      tone="failed"
    />
  )
  return (
    <FigureCard
      {...{ box, density }}
      title={[...(isOneAgent ? [`Free on ${row.name}: ?`] : []), 'Free CPUs: ?', 'Free: ?']}
      frame={NO_FRAME}
      bodies={[{ height: density.lineHeight, draw }]}
    />
  )
}

/** Returns the boxes of each run of consecutive offered rows. */
function groupOfferedRows(rows: readonly OfferTicketRow[]): PixelRect[][] {
  const groups: PixelRect[][] = []
  for (const [i, { box, isOffered }] of rows.entries()) {
    if (isOffered && !rows[i - 1]?.isOffered) groups.push([])
    if (isOffered) groups.at(-1)?.push(box)
  }
  return groups
}

/** Returns the SVG path of a rounded rectangle around rows of equal size, with round notches between the rows. */
function getTicketOutline(rows: readonly PixelRect[]): string {
  const { x, y, width, height: rowHeight } = rows[0] as PixelRect
  const [height, cuts] = [rows.length * rowHeight, rows.slice(1).map((row) => row.y)]
  const notches = (heights: readonly number[], radius: number) =>
    heights.map((at) => `V${at - radius}a${NOTCH_RADIUS} ${NOTCH_RADIUS} 0 0 0 0 ${2 * radius}`).join('')
  const rightSide = `H${x + width - 12}q12 0 12 12${notches(cuts, NOTCH_RADIUS)}V${y + height - 12}q0 12-12 12`
  return `M${x + 12} ${y}${rightSide}H${x + 12}q-12 0-12-12${notches(cuts.toReversed(), -NOTCH_RADIUS)}V${y + 12}q0-12 12-12z`
}
