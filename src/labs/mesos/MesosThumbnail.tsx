import type { MesosNodeState } from '../../protocols/mesos/state.ts'
import { getDisplayedStepDetails } from '../../scene/frameFocus.ts'
import { SvgGroupWithHiddenText } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail, LabThumbnailProps } from '../lab.ts'
import { AgentResourceBars } from './components/AgentResourceBars.tsx'
import { getOfferCardOutline } from './layout/offerCardOutline.ts'
import { buildMesosShapes } from './layout/shapes.ts'
import {
  layOutAgentsWithLargeBars,
  type MesosAgentsAndFrameworks,
  type MesosStageLayout,
} from './layout/stageLayout.ts'
import styles from './MesosThumbnail.module.css'
import { getFrameworkFill } from './model/frameworkStyle.ts'
import { getMesosAgentsAndFrameworks } from './model/participants.ts'

/** The number of agents that fit in a thumbnail. */
const MAX_AGENTS = 4

/** Places the agents on the left, and the master on the right with an offer card above it. */
function layOutMesosThumbnail(
  participants: MesosAgentsAndFrameworks,
  width: number,
  height: number,
  zoom: number,
): MesosStageLayout {
  const side = Math.min(104, width * 0.26)
  const x = width - side - 2
  const agents = participants.agents.slice(0, MAX_AGENTS)
  const area = { x: 4, y: 8, width: x - 26, height: height - 8 }
  return {
    frameworks: new Map(),
    master: { x, y: height - 50, width: side, height: 46 },
    rows: participants.frameworks.length,
    ticket: { x: x + 4, y: 26, width: side - 8, height: 64 },
    ticketRows: 0,
    agents: layOutAgentsWithLargeBars(agents, area, zoom, 'none'),
    map: undefined,
    shareTable: undefined,
    large: true,
    wordy: false,
    narrow: true,
    zoom,
  }
}

const ZOOM = 0.75
/** A thumbnail has no text, so its offer card shows three gray lines instead. */
const LINES = [0, 1, 2] as const

/** A small drawing of the agents, the master and an offer, without text. */
function MesosThumbnail({ frame, width, height }: LabThumbnailProps<MesosNodeState>) {
  const layout = layOutMesosThumbnail(getMesosAgentsAndFrameworks(frame), width, height, ZOOM)
  const shapes = buildMesosShapes(frame, getDisplayedStepDetails(frame), layout, undefined, { files: false })
  const { master, ticket } = layout
  const middle = ticket.x + ticket.width / 2
  const fold = ticket.height * 0.36
  const track = { x: master.x + 26, width: master.width - 40, height: 7 }
  return (
    <>
      <SvgGroupWithHiddenText>
        <g className={styles.tagless}>
          {shapes.agents.map((agent) => (
            <AgentResourceBars key={agent.name} mark={agent} layout={layout} />
          ))}
        </g>
      </SvgGroupWithHiddenText>
      <rect className={styles.master} {...master} rx={6} />
      {shapes.rows.slice(0, 2).map(({ identity, share }, i) => {
        const y = master.y + 13 + i * 17
        return (
          <g key={identity.name}>
            <rect x={master.x + 11} y={y - 1} width={9} height={9} rx={2} fill={getFrameworkFill(identity)} />
            <rect className={styles.track} {...track} y={y} rx={2} />
            <rect {...track} y={y} width={track.width * share} rx={2} fill={getFrameworkFill(identity)} />
          </g>
        )
      })}
      {shapes.tickets.length > 0 && (
        <>
          <path className={styles.tail} d={`M${middle} ${master.y}V${ticket.y + ticket.height}`} />
          <path className={styles.ahead} d={`M${middle} ${ticket.y - 3}V3`} />
          <path className={styles.ticket} d={getOfferCardOutline(ticket, fold, 6, 4)} />
          <path className={styles.fold} d={`M${ticket.x + 9} ${ticket.y + fold}H${ticket.x + ticket.width - 9}`} />
          {LINES.map((i) => (
            <rect
              key={i}
              className={styles.line}
              x={ticket.x + 14}
              y={ticket.y + fold + 9 + i * 10}
              width={(ticket.width - 28) * (i === 2 ? 0.7 : 1)}
              height={3.5}
              rx={1.5}
            />
          ))}
        </>
      )}
    </>
  )
}

export default { lab: 'mesos', Drawing: MesosThumbnail } satisfies LabThumbnail<MesosNodeState>
