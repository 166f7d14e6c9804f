import { memo } from 'react'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { FrameworkShape } from '../layout/shapes.ts'
import type { MesosStageLayout } from '../layout/stageLayout.ts'
import { getFrameworkFill } from '../model/frameworkStyle.ts'
import { AgentResourceBars } from './AgentResourceBars.tsx'
import { DominantShareChart } from './DominantShareChart.tsx'
import styles from './MesosFigure.module.css'
import { type MesosFigureProps, MesosMasterBox } from './MesosMasterBox.tsx'
import { MesosNodeFrame } from './MesosNodeFrame.tsx'

/**
 * Draws the frameworks, the master, the agents and the lines between them. Messages and offers are animated, and are
 * drawn separately.
 */
export const MesosFigure = memo(function MesosFigure({ shapes, layout }: MesosFigureProps) {
  return (
    <>
      <AgentConnections layout={layout} />
      {shapes.frameworks.map((framework) => (
        <FrameworkBox key={framework.name} mark={framework} layout={layout} />
      ))}
      <MesosMasterBox shapes={shapes} layout={layout} />
      {shapes.agents.map((agent) => (
        <AgentResourceBars key={agent.name} mark={agent} layout={layout} />
      ))}
      {layout.shareTable && shapes.shareTable && (
        <DominantShareChart table={shapes.shareTable} box={layout.shareTable} zoom={layout.zoom} />
      )}
    </>
  )
})

/** Draws the master's connections to its agents as one trunk with a branch to each agent. */
function AgentConnections({ layout: { master, ticket, agents, large, zoom } }: { layout: MesosStageLayout }) {
  const top = Math.min(...agents.map(({ port }) => port.y))
  if (!large || agents.length === 0) return null
  const from = { x: master.x + master.width / 2, y: master.y + master.height }
  // The lines must branch below both the master's box and the offer card, which may be taller than that box.
  const low = Math.max(from.y, ticket.y + ticket.height)
  const junctionY = low + Math.min(14 * zoom, (top - low) / 2)
  const branches = agents.map(({ port }) => `M${port.x} ${junctionY}V${port.y}`).join('')
  const xs = [from.x, ...agents.map(({ port }) => port.x)]
  return (
    <g className={styles.trunk}>
      <path d={`M${from.x} ${from.y}V${junctionY}M${Math.min(...xs)} ${junctionY}H${Math.max(...xs)}${branches}`} />
      {agents.map(({ name, port }) => (
        <circle key={name} cx={port.x} cy={port.y} r={4 * zoom} />
      ))}
    </g>
  )
}

/** The status text next to a framework's name is omitted if less than this width is available. */
const MIN_STATUS_WIDTH = 90

const FrameworkBox = memo(function Framework({ mark, layout }: { mark: FrameworkShape; layout: MesosStageLayout }) {
  const { box, identity, name, status } = mark
  const { zoom, wordy } = layout
  const pad = (wordy ? 18 : 10) * zoom
  const swatch = (wordy ? 18 : 14) * zoom
  const line = box.y + (wordy ? 25 * zoom : box.height / 2)
  const size = (wordy ? 18 : 14.5) * zoom
  const first = box.x + pad + swatch + 8 * zoom
  const last = box.x + box.width - pad
  const title = truncateTextToWidth(name, last - first, size)
  // The width that remains next to the title.
  const remainingWidth = last - first - estimateTextWidth(title, size) - 16 * zoom
  const showsKind = wordy && box.width > 270 * zoom && remainingWidth > 60 * zoom
  const showsStatus = !wordy && remainingWidth > MIN_STATUS_WIDTH * zoom
  const kind = status === 'down' ? 'down' : 'framework'
  return (
    <g className={styles.box} data-node={name} data-standing={status}>
      <title>{name}</title>
      <MesosNodeFrame {...mark} zoom={zoom} />
      <rect
        className={styles.swatch}
        x={box.x + pad}
        y={line - swatch / 2}
        width={swatch}
        height={swatch}
        rx={3}
        fill={getFrameworkFill(identity)}
      />
      <text className={styles.title} x={first} y={line} dy="0.34em" fontSize={size}>
        {title}
      </text>
      {(showsKind || showsStatus) && (
        <text className={styles.kind} x={last} y={line} dy="0.34em" fontSize={13.5 * zoom}>
          {showsKind ? kind : truncateTextToWidth(mark.words, remainingWidth, 13.5 * zoom)}
        </text>
      )}
      {wordy && (
        <text className={styles.text} x={box.x + pad} y={box.y + 56 * zoom} dy="0.34em" fontSize={14.5 * zoom}>
          {truncateTextToWidth(mark.words, box.width - 2 * pad, 14.5 * zoom)}
        </text>
      )}
    </g>
  )
})
