import { layOutLargeAgents, type MesosParticipants, type MesosStageLayout } from './stageLayout.ts'

/** The number of agents that fit in a thumbnail. */
const MAX_AGENTS = 4

/** Places the agents on the left, and the master on the right with an offer card above it. */
export function layOutMesosThumbnail(
  participants: MesosParticipants,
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
    agents: layOutLargeAgents(agents, area, zoom, 'none'),
    map: undefined,
    shareTable: undefined,
    large: true,
    wordy: false,
    narrow: true,
    zoom,
  }
}
