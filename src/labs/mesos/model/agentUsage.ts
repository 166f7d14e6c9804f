import { least, rollup, rollups, sum } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { shareOfResource } from '../../../protocols/mesos/allocator/modules.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { formatTruncatedNameList } from '../../../protocols/mesos/messages.ts'
import {
  formatResourceShare,
  isLargeEnoughToOffer,
  nonzeroResourceKinds,
  type ResourceKind,
  resourcesFit,
} from '../../../protocols/mesos/resources.ts'
import type { AgentTrackedByMaster } from '../../../protocols/mesos/state.ts'
import type { MesosWorld } from '../../../protocols/mesos/world.ts'
import type { MesosNodeStatus } from '../layout/nodeShapes.ts'

/** The view model of one agent in the map. Shares are fractions (0 to 1) of the agent's most heavily used resource. */
export interface AgentCellViewModel {
  readonly name: string
  readonly status: MesosNodeStatus
  /** The share that each framework's tasks use, largest first. */
  readonly held: readonly { readonly framework: string; readonly share: number }[]
  readonly offered: number
  readonly offeredTo: readonly string[]
  /** The frameworks that declined this agent's free resources and are therefore not offered them. */
  readonly declinedBy: readonly string[]
}

/** Returns the usage of each agent in `names`, in that order. The data comes from the master's allocation state. */
export function buildAgentMapCells(world: MesosWorld, names: readonly string[]): AgentCellViewModel[] {
  const master = leadingMasterState(world)
  const offeredTo = rollup(
    master.offers.flatMap(({ framework, parts }) => parts.map(({ agent }) => ({ agent, framework }))),
    (offers) => distinctItems(offers.map(({ framework }) => framework)),
    ({ agent }) => agent,
  )
  const filters = Object.entries(master.frameworks).filter(([, { state }]) => state === 'active')
  return names.map((name) => {
    const entry = master.agents[name]
    const status = !isNodeUp(world, name) ? 'down' : entry?.state === 'active' ? 'member' : 'joining'
    if (entry?.state !== 'active') return { name, status, held: [], offered: 0, offeredTo: [], declinedBy: [] }
    const declined = filters.filter(
      ([, framework]) =>
        isLargeEnoughToOffer(entry.free) && framework.filters[name]?.some((filter) => resourcesFit(entry.free, filter)),
    )
    const kind = findScarcestResource(entry)
    return {
      name,
      status,
      held: getFrameworkShares(entry, kind),
      offered: shareOfResource(entry.offered, entry.total, kind),
      offeredTo: offeredTo.get(name) ?? [],
      declinedBy: declined.map(([framework]) => framework),
    }
  })
}

/** Returns the resource with the smallest free fraction. */
function findScarcestResource({ free, total }: AgentTrackedByMaster): ResourceKind {
  return least(nonzeroResourceKinds(total), (kind) => shareOfResource(free, total, kind)) as ResourceKind
}

function getFrameworkShares({ tasks, total }: AgentTrackedByMaster, kind: ResourceKind): AgentCellViewModel['held'] {
  const shares = rollups(
    tasks,
    (own) => sum(own, (task) => shareOfResource(task, total, kind)),
    ({ framework }) => framework,
  )
  return shares
    .filter(([, share]) => share > 0)
    .map(([framework, share]) => ({ framework, share }))
    .sort((a, b) => b.share - a.share || (a.framework < b.framework ? -1 : 1))
}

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
