import { memo } from 'react'
import { estimateTextWidth, fitText } from '../../../scene/fitText.ts'
import type { StageLayout } from '../drawing/layout.ts'
import type { FrameworkMark, MesosMarks } from '../drawing/marks.ts'
import { fillOf } from '../identity.ts'
import { AgentBars } from './AgentBars.tsx'
import { DominantShares } from './DominantShares.tsx'
import { frameClass } from './frameClass.ts'
import { Halo } from './Halo.tsx'
import { MasterBox } from './MasterBox.tsx'
import styles from './MesosFigure.module.css'

/** Draws the static part of the cluster: the frameworks, the master, the agents and the lines between them. */
export const MesosFigure = memo(function MesosFigure({ shapes, layout }: { shapes: MesosMarks; layout: StageLayout }) {
  return (
    <>
      <Lines layout={layout} />
      {shapes.frameworks.map((framework) => (
        <Framework key={framework.name} mark={framework} layout={layout} />
      ))}
      <MasterBox shapes={shapes} layout={layout} />
      {shapes.agents.map((agent) => (
        <AgentBars key={agent.name} mark={agent} layout={layout} />
      ))}
      {layout.shareTable && shapes.shareTable && (
        <DominantShares table={shapes.shareTable} box={layout.shareTable} zoom={layout.zoom} />
      )}
    </>
  )
})

/** Draws the master's connections to its agents as one trunk with a branch to each agent. */
function Lines({ layout: { master, ticket, agents, large, zoom } }: { layout: StageLayout }) {
  const top = Math.min(...agents.map(({ port }) => port.y))
  if (!large || agents.length === 0) return null
  const from = { x: master.x + master.width / 2, y: master.y + master.height }
  // Stay below the offer card too, which may be taller than the master's box.
  const low = Math.max(from.y, ticket.y + ticket.height)
  const bend = low + Math.min(14 * zoom, (top - low) / 2)
  const branches = agents.map(({ port }) => `M${port.x} ${bend}V${port.y}`).join('')
  const xs = [from.x, ...agents.map(({ port }) => port.x)]
  return (
    <g className={styles.trunk}>
      <path d={`M${from.x} ${from.y}V${bend}M${Math.min(...xs)} ${bend}H${Math.max(...xs)}${branches}`} />
      {agents.map(({ name, port }) => (
        <circle key={name} cx={port.x} cy={port.y} r={4 * zoom} />
      ))}
    </g>
  )
}

/** The status text next to a framework's name is omitted if less than this width is available. */
const LEAST_WORDS = 90

const Framework = memo(function Framework({ mark, layout }: { mark: FrameworkMark; layout: StageLayout }) {
  const { box, identity, name, status, active, selected } = mark
  const { zoom, wordy } = layout
  const pad = (wordy ? 18 : 10) * zoom
  const swatch = (wordy ? 18 : 14) * zoom
  const line = box.y + (wordy ? 25 * zoom : box.height / 2)
  const size = (wordy ? 18 : 14.5) * zoom
  const first = box.x + pad + swatch + 8 * zoom
  const last = box.x + box.width - pad
  const title = fitText(name, last - first, size)
  // The width that remains next to the title.
  const beside = last - first - estimateTextWidth(title, size) - 16 * zoom
  return (
    <g className={styles.box} data-node={name} data-standing={status}>
      <title>{name}</title>
      <rect className={frameClass(status, active, selected)} {...box} rx={8 * zoom} />
      {selected && <Halo box={box} zoom={zoom} />}
      <rect
        className={styles.swatch}
        x={box.x + pad}
        y={line - swatch / 2}
        width={swatch}
        height={swatch}
        rx={3}
        fill={fillOf(identity)}
      />
      <text className={styles.title} x={first} y={line} dy="0.34em" fontSize={size}>
        {title}
      </text>
      {wordy && box.width > 270 * zoom && beside > 60 * zoom && (
        <text className={styles.kind} x={last} y={line} dy="0.34em" fontSize={13.5 * zoom}>
          {status === 'down' ? 'down' : 'framework'}
        </text>
      )}
      {!wordy && beside > LEAST_WORDS * zoom && (
        <text className={styles.kind} x={last} y={line} dy="0.34em" fontSize={13.5 * zoom}>
          {fitText(mark.words, beside, 13.5 * zoom)}
        </text>
      )}
      {wordy && (
        <text className={styles.words} x={box.x + pad} y={box.y + 56 * zoom} dy="0.34em" fontSize={14.5 * zoom}>
          {fitText(mark.words, box.width - 2 * pad, 14.5 * zoom)}
        </text>
      )}
    </g>
  )
})
