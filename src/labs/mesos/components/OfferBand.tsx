import { Lock } from 'lucide-react'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { rectCenter } from '../../../scene/graphics/geometry.ts'
import { TONES } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import type { MasterRow } from '../layout/masterRows.ts'
import type { AgentShape } from '../layout/nodeShapes.ts'
import { heightOfResourceCells } from '../layout/resourceCells.ts'
import { getFadingClassOfAgent } from './figureParts.tsx'
import styles from './MesosFigure.module.css'
import type { MesosFigureProps } from './MesosMasterCard.tsx'

const TEXT_SIZE = 15
const TEXT_MARGIN = 10

interface OfferBandProps extends MesosFigureProps {
  row: MasterRow
  /** Undefined if the band comes from a grid of agents. */
  agent: AgentShape | undefined
}

/** The band that carries an agent's free cells to the master, which offers them. */
export function OfferBand({ row: { name, box: to, isHighlighted, isLocked }, agent, scene }: OfferBandProps) {
  const place = agent?.place
  const hasTask = scene.taskCards.some((card) => card.place.name === name)
  const from = place?.box ?? scene.layout.agentArea
  const [x, y] = [from.x + from.width, place?.middle ?? rectCenter(to).y]
  const [width, height] = [to.x - x, place ? heightOfResourceCells(place.scale) + 8 : 56]
  const hasLock = scene.showsLocks || (isLocked && estimateTextWidth('locked', TEXT_SIZE) > width - TEXT_MARGIN)
  const { tint, ink } = TONES[isLocked ? 'failed' : 'message']
  const lockSize = Math.min(26, width - 2, height - 2)
  return (
    <g className={getFadingClassOfAgent(agent)}>
      <rect className={styles.band} x={x} y={y - height / 2} width={width} height={height} fill={tint} />
      {hasLock && <Lock x={x + (width - lockSize) / 2} y={y - lockSize / 2} size={lockSize} color={ink} />}
      {!hasLock && !hasTask && (
        <FigureText
          x={x + width / 2}
          y={y}
          text={isLocked ? ['locked'] : ['free →', '→']}
          width={width - TEXT_MARGIN}
          size={TEXT_SIZE}
          weight={isHighlighted ? 600 : 500}
          fill={ink}
          anchor="middle"
        />
      )}
    </g>
  )
}
