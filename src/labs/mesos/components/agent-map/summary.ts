import { rollup } from 'd3-array'
import { distinctItems } from '../../../../engine/text/collections.ts'
import { formatWithSeparators } from '../../../../engine/text/plural.ts'
import { formatTruncatedNameList } from '../../../../protocols/mesos/messages.ts'
import { formatResourceShare } from '../../../../protocols/mesos/resources.ts'
import type { AgentCellViewModel } from './cells.ts'

/** The categories in which agents are counted. Each agent is in exactly one. */
const AGENT_CELL_STATES = ['allocated', 'offered', 'declined', 'idle', 'joining', 'down'] as const
export type AgentActivityCategory = (typeof AGENT_CELL_STATES)[number]

/** A registered agent with tasks always counts as allocated. An agent without tasks is offered, declined or idle. */
export function getAgentActivityCategory({
  status,
  held,
  offered,
  declinedBy,
}: AgentCellViewModel): AgentActivityCategory {
  if (status !== 'member') return status
  if (held.length > 0) return 'allocated'
  if (offered > 0) return 'offered'
  return declinedBy.length > 0 ? 'declined' : 'idle'
}

/** Describes an agent in one line: "S17: 50% used by Hadoop, 25% used by MPI, offered to Spark". */
export function describeAgentCell(cell: AgentCellViewModel): string {
  const { name, status, held, offeredTo, declinedBy } = cell
  if (status !== 'member') return `${name}: ${status === 'down' ? 'down' : 'not registered'}`
  const parts = [
    ...held.map(({ framework, share }) => `${formatResourceShare(share)} used by ${framework}`),
    ...(offeredTo.length > 0 ? [`offered to ${formatTruncatedNameList(offeredTo)}`] : []),
    ...(declinedBy.length > 0 ? [`declined by ${formatTruncatedNameList(declinedBy)}`] : []),
  ]
  return `${name}: ${parts.length === 0 ? 'idle' : parts.join(', ')}`
}

const MAX_NAMED_RECEIVERS = 2

/** Summarizes all agents in one line: "100 agents: 52 allocated, 40 offered to MPI, 8 idle". */
export function summarizeAgentUsage(cells: readonly AgentCellViewModel[]): string {
  const offers = distinctItems(cells.flatMap(({ offeredTo }) => offeredTo)).map((name) => `offered to ${name}`)
  // An agent whose rest is on offer counts as offered, even if it runs tasks.
  const labelOf = (cell: AgentCellViewModel) => {
    if (cell.status !== 'member' || cell.offeredTo.length === 0) return getAgentActivityCategory(cell)
    return offers.length > MAX_NAMED_RECEIVERS ? 'offered' : `offered to ${cell.offeredTo[0]}`
  }
  const counts = rollup(cells, ({ length }) => formatWithSeparators(length), labelOf)
  const labels = AGENT_CELL_STATES.flatMap((state) => (state === 'offered' ? [state, ...offers] : state))
  const parts = labels.filter((label) => counts.has(label)).map((label) => `${counts.get(label)} ${label}`)
  return `${formatWithSeparators(cells.length)} agents: ${parts.join(', ')}`
}
