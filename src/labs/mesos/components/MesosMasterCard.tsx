import { memo } from 'react'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import { RESOURCE_UNITS, type Resources, sumResources } from '../../../protocols/mesos/resources.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { type PixelRect, rectCenter, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
import type { AgentShape } from '../layout/nodeShapes.ts'
import { fitResourceCells, heightOfResourceCells, MIN_RESOURCE_CELL_WIDTH } from '../layout/resourceCells.ts'
import type { OfferTicketRow } from '../layout/ticketRows.ts'
import { getFrameworkTone } from '../model/frameworkStyle.ts'
import type { MesosScene } from '../scene.ts'
import { formatMesosMasterTitle } from '../text.ts'
import {
  getFadingClassOfAgent,
  MESOS_TITLE,
  MesosHighlightedText,
  MesosMovingShapes,
  MesosNodeCard,
  OFFER_PAINT,
  paintMesosCard,
} from './figureParts.tsx'
import styles from './MesosFigure.module.css'
import { ResourceCells } from './ResourceCells.tsx'

export interface MesosFigureProps {
  scene: MesosScene
  /** Called when the user clicks the offer that is waiting for an answer. */
  onAnswer?: (() => void) | undefined
}

const NOTCH_RADIUS = 8
/** How far the card's title reaches into the first row. */
const TAB_OVERHANG = 11
const MIN_CLEAR_CELL_WIDTH = 11
const UNIT_LABEL = { width: 38, height: 15 }

/**
 * Draws the master with its record of each agent's free resources. A ticket with one perforated part for each agent
 * encloses the resources that the master offers.
 */
export function MesosMasterCard({ scene, onAnswer }: MesosFigureProps) {
  const { layout, master, rows, receivers, awaitedAnswer, scheduling } = scene
  const box = layout.master
  const isTicket = receivers.length > 0
  const tickets = isTicket ? groupOfferedRows(rows) : []
  const cuts = tickets.flatMap((ticket) => ticket.slice(1).map(({ y }) => y))
  const dividers = rows.filter((row, i) => i > 0 && !row.isOffered && !rows[i - 1]?.isOffered)
  const lineAt = (y: number) => `M${box.x + 16} ${y}h${box.width - 32}`
  // The title sits on the ticket, unless it would cover the text of the row above.
  const titleRow = rows.find((row) => row.isOffered && row.box.height > 120) ?? rows[0]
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
  // The ticket's title is a button while the offer waits for the user's answer.
  const isAwaited = awaitedAnswer !== undefined && isTicket
  const titles = isTicket ? offerTitles : idleTitles
  const size = box.width > 200 ? 15 : 13
  const text = firstTextThatFits(titles, box.width - (isTicket || box.width < 170 ? 18 : 36), size) ?? ''
  const tab = rectCenteredAt(
    { x: rectCenter(box).x, y: (titleRow?.box ?? box).y - 2 },
    estimateTextWidth(text, size) + size + 4,
    27,
  )
  return (
    <>
      <MesosNodeCard
        node={master}
        box={box}
        isAllTicket={rows.every((row) => row.isOffered)}
        ticketPath={tickets.map(getTicketOutline).join('')}
      >
        <g strokeWidth={1.25} strokeLinecap="round">
          <path d={dividers.map((row) => lineAt(row.box.y)).join('')} stroke="var(--line)" />
          <path d={cuts.map(lineAt).join('')} stroke="var(--msg)" strokeDasharray="1 6" />
        </g>
        {master.status === 'down' &&
          rows.map(({ name, box: row }) => {
            const { x, y } = rectCenter(row)
            const text = { x, size, width: box.width - 16, anchor: 'middle' } as const
            return (
              <g key={name}>
                <FigureText
                  {...MESOS_TITLE}
                  {...text}
                  y={y - 0.4 * size}
                  text={[...(layout.hasRows ? [`Free on ${name}: ?`] : []), 'Free CPUs: ?', 'Free: ?']}
                />
                {row.height > 44 && (
                  <FigureText {...text} y={y + size} text={['Record lost, no offers', 'Record lost']} tone="failed" />
                )}
              </g>
            )
          })}
        {master.status !== 'down' &&
          rows.map((row, i) => (
            <TicketRow
              key={row.box.y}
              row={row}
              hasTitle={row === titleRow}
              isOnlySubject={subjects.length === 1 && subjects[0] === row}
              capacities={scene.rowCapacities}
              agent={layout.hasRows ? scene.agents[i] : undefined}
            />
          ))}
      </MesosNodeCard>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: keyboard users have the Place button */}
      <g
        className={styles.clickable}
        pointerEvents={onAnswer ? undefined : 'none'}
        data-ticket={receivers[0]}
        onClick={onAnswer}
      >
        <LabeledBox
          box={tab}
          shape={
            isAwaited ? { fill: 'var(--msg)' } : isTicket ? OFFER_PAINT : paintMesosCard({ ...master, active: false })
          }
          text={text}
          size={size}
          weight={isTicket ? 620 : 500}
          tone={isTicket ? 'message' : 'plain'}
          {...(isAwaited && { fill: 'var(--on-msg)' })}
        />
      </g>
    </>
  )
}

interface TicketRowProps {
  row: OfferTicketRow
  hasTitle: boolean
  /** Whether the step is about this row alone. Its cells are then enlarged if they are too small or highlighted. */
  isOnlySubject: boolean
  /** The capacities of all rows, which determine the size of the cells. */
  capacities: readonly Resources[]
  /** Undefined if the row adds up several agents. The cells of a new offer slide in from the agent's own cells. */
  agent: AgentShape | undefined
}

const TicketRow = memo(function TicketRow({ row, hasTitle, isOnlySubject, capacities, agent }: TicketRowProps) {
  const { name, box, amounts, cpuAmount, cells, notes, acceptedBy, isOffered, isNewOffer, isHighlighted } = row
  const padding = box.width > 200 ? 18 : 11
  const [x, width] = [box.x + padding, box.width - 2 * padding]
  const size = box.width > 200 ? 15 : 13
  const nameWidth = Math.min(width, estimateTextWidth(name, size) + 8)
  // The amount moves to a line of its own if it does not fit beside the name. The cells are the first part to go.
  // A row for many agents always uses that line if it has space, so that its cells stay in place as the amount grows.
  const isSum = !agent && box.height > 120
  const isWrapped = isSum || !firstTextThatFits(amounts, width - nameWidth, size)
  const line = size + (box.height > 120 ? 10 : 3)
  const textHeight = (isWrapped ? 3 : 2) * line
  // The units are left out if they would squeeze the cells into slivers.
  const { rows } = fitResourceCells(capacities, width + 3, 0, width)
  const squeeze = 1 - UNIT_LABEL.width / (width + 3)
  const hasSlivers = rows.some(({ unit }) => unit >= MIN_RESOURCE_CELL_WIDTH && unit * squeeze < MIN_CLEAR_CELL_WIDTH)
  const hasUnits = width > 95 && !hasSlivers && textHeight + 2 * UNIT_LABEL.height + 22 <= box.height
  const [unitWidth, minPitch] = hasUnits ? [UNIT_LABEL.width, UNIT_LABEL.height] : [0, 9]
  const cellsWidth = width + 3 - unitWidth
  const shared = fitResourceCells(
    capacities,
    cellsWidth,
    minPitch,
    box.height > 240 && agent ? 36 : box.height > 120 ? 18 : 12,
  )
  const ownPitch = Math.max(shared.pitch, Math.min(24, (box.height - textHeight - 22) / shared.rows.length))
  const own = fitResourceCells([sumResources(cells.map(({ amount }) => amount))], cellsWidth, minPitch, ownPitch)
  const isTooSmall = shared.rows.some(({ unit }) => unit < MIN_CLEAR_CELL_WIDTH)
  const scale = isOnlySubject && (isTooSmall || isHighlighted) ? own : shared
  const cellsHeight =
    textHeight + heightOfResourceCells(scale) + 22 <= box.height ? heightOfResourceCells(scale) + 4 : 0
  const centeredTop = box.y + (box.height - textHeight - cellsHeight) / 2 + 5
  // In a high row, the ticket's cells line up with the agent's cells.
  const isAligned = agent && box.height > 140 && !isWrapped
  const top = Math.max(
    box.y + (hasTitle ? TAB_OVERHANG : 0),
    isAligned ? agent.place.middle - cellsHeight / 2 - textHeight + line : centeredTop,
  )
  const cellsY = top + textHeight - line
  // In a very low box, the card can be too low for any text.
  if (cellsY > box.y + box.height + 4) return null
  const amountX = isWrapped ? x : x + nameWidth
  const amount = firstTextThatFits([...amounts, cpuAmount], x + width - amountX, size) ?? ''
  return (
    <g data-offered={isOffered ? name : undefined} className={getFadingClassOfAgent(agent)}>
      <FigureText {...MESOS_TITLE} x={x} y={top + line / 2} text={name} width={width} size={size} />
      <MesosHighlightedText
        isHighlighted={isHighlighted}
        x={amountX}
        y={cellsY - line / 2}
        text={amount}
        size={size}
        weight={isHighlighted ? 600 : 450}
        tone={isHighlighted ? 'strong' : isOffered ? 'plain' : 'muted'}
      />
      {hasUnits &&
        cellsHeight > 0 &&
        cells.some(({ amount }) => amount.cpus + amount.mem_gb > 0) &&
        scale.rows.map(({ kind }, i) => (
          <FigureText
            key={kind}
            x={x}
            y={cellsY + 2 + (i + 0.5) * scale.pitch}
            text={RESOURCE_UNITS[kind]}
            size={13}
            tone="muted"
          />
        ))}
      {cellsHeight > 0 && (
        <MesosMovingShapes
          during={isNewOffer && 'changing'}
          offset={{ x: (agent?.place.cellsAt.x ?? box.x - 100) - x - unitWidth, y: 0 }}
        >
          <ResourceCells x={x + unitWidth} y={cellsY + 2} groups={cells} scale={scale} />
        </MesosMovingShapes>
      )}
      <FigureText
        x={x}
        y={cellsY + cellsHeight + line / 2}
        text={top + textHeight <= box.y + box.height + 8 ? notes : []}
        width={width + padding / 2}
        size={box.width > 280 ? 14.5 : 13.5}
        weight={acceptedBy ? 620 : 450}
        tone={acceptedBy ? getFrameworkTone(acceptedBy) : 'muted'}
      />
    </g>
  )
}, areEqualAsJson)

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
