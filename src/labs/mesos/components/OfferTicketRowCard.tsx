import { memo } from 'react'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import { RESOURCE_UNITS, type Resources } from '../../../protocols/mesos/resources.ts'
import { FigureCard } from '../../../ui/marks/FigureCard.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import type { AgentShape } from '../layout/nodeShapes.ts'
import { layOutTicketRowContent } from '../layout/ticketRowContent.ts'
import type { OfferTicketRow } from '../layout/ticketRows.ts'
import { getFrameworkTone } from '../model/frameworkStyle.ts'
import { getFadingClassOfAgent, MesosHighlightedText, MesosMovingShapes, NO_FRAME } from './figureParts.tsx'
import { ResourceCells } from './ResourceCells.tsx'

interface TicketRowProps {
  row: OfferTicketRow
  /** Whether the step is about this row alone. */
  isOnlySubject: boolean
  /** The capacities of all rows, which determine the size of the cells. */
  capacities: readonly Resources[]
  /** Undefined if the row adds up several agents. The cells of a new offer slide in from the agent's own cells. */
  agent: AgentShape | undefined
}

/** Draws the master's record of one agent, and what a framework makes of these resources. */
export const OfferTicketRowCard = memo(function OfferTicketRowCard({
  row,
  isOnlySubject,
  capacities,
  agent,
}: TicketRowProps) {
  const { name, cells, acceptedBy, isOffered, isNewOffer, isHighlighted } = row
  const { box, density, x, width, amount, bars, notes } = layOutTicketRowContent(row, capacities, isOnlySubject)
  const hasUnits = bars && bars.x > x && cells.some(({ amount }) => amount.cpus + amount.mem_gb > 0)
  return (
    <FigureCard
      {...{ box, density }}
      title={name}
      frame={NO_FRAME}
      data-offered={isOffered ? name : undefined}
      className={getFadingClassOfAgent(agent)}
    >
      <MesosHighlightedText
        {...amount}
        isHighlighted={isHighlighted}
        size={density.textSize}
        weight={isHighlighted ? 600 : 450}
        tone={isHighlighted ? 'strong' : isOffered ? 'plain' : 'muted'}
      />
      {hasUnits &&
        bars.scale.rows.map(({ kind }, i) => (
          <FigureText
            key={kind}
            x={x}
            y={bars.y + (i + 0.5) * bars.scale.pitch}
            text={RESOURCE_UNITS[kind]}
            size={13}
            tone="muted"
          />
        ))}
      {bars && (
        <MesosMovingShapes
          during={isNewOffer && 'changing'}
          offset={{ x: (agent?.place.cellsAt.x ?? box.x - 100) - bars.x, y: 0 }}
        >
          <ResourceCells {...bars} groups={cells} />
        </MesosMovingShapes>
      )}
      {notes.map(({ texts, isChosen, y }) => (
        <FigureText
          key={y}
          {...{ x, y }}
          text={texts}
          width={width + density.padding / 2}
          size={density.textSize}
          weight={isChosen ? 620 : 450}
          tone={isChosen ? getFrameworkTone(acceptedBy) : 'muted'}
        />
      ))}
    </FigureCard>
  )
}, areEqualAsJson)
