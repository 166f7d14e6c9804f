import { memo } from 'react'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import { RESOURCE_UNITS, type Resources } from '../../../protocols/mesos/resources.ts'
import { FigureCard } from '../../../ui/marks/FigureCard.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { layOutMasterRowContent } from '../layout/masterRowContent.ts'
import type { MasterRow } from '../layout/masterRows.ts'
import type { AgentShape } from '../layout/nodeShapes.ts'
import { getFadingClassOfAgent, MesosHighlightedText, NO_FRAME } from './figureParts.tsx'
import { ResourceCells } from './ResourceCells.tsx'

interface MasterRowProps {
  row: MasterRow
  /** The capacities of all rows, which determine the size of the cells. */
  capacities: readonly Resources[]
  /** Undefined if the row adds up several agents. */
  agent: AgentShape | undefined
}

/** Draws the master's record of one agent. */
export const MasterRowCard = memo(function MasterRowCard({ row, capacities, agent }: MasterRowProps) {
  const { name, cells, notes, isOffered } = row
  const isHighlighted = row.isHighlighted && !row.isOnCard
  const { box, density, x, width, amount, bars, noteY } = layOutMasterRowContent(row, capacities)
  const hasUnits = bars && bars.x > x && cells.some(({ amount }) => amount.cpus + amount.mem_gb > 0)
  return (
    <FigureCard {...{ box, density }} title={name} frame={NO_FRAME} className={getFadingClassOfAgent(agent)}>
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
      {bars && <ResourceCells {...bars} groups={cells} />}
      {noteY !== undefined && (
        <FigureText
          x={x}
          y={noteY}
          text={notes}
          width={width + density.padding / 2}
          size={density.textSize}
          tone={isOffered ? 'message' : 'muted'}
        />
      )}
    </FigureCard>
  )
}, areEqualAsJson)
