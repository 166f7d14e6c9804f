import { least, rollup } from 'd3-array'
import { isNodeUp } from '../../../../engine/kernel/world.ts'
import { distinctItems } from '../../../../engine/text/collections.ts'
import { shareOfResource } from '../../../../protocols/mesos/allocator/modules.ts'
import { leadingMasterState } from '../../../../protocols/mesos/leader.ts'
import {
  isLargeEnoughToOffer,
  nonzeroResourceKinds,
  type ResourceKind,
  resourcesFit,
} from '../../../../protocols/mesos/resources.ts'
import type { AgentTrackedByMaster } from '../../../../protocols/mesos/state.ts'
import type { MesosWorld } from '../../../../protocols/mesos/world.ts'
import type { MesosNodeStatus } from '../../layout/agentShapes.ts'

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
  const shares = new Map<string, number>()
  for (const task of tasks) {
    const share = shareOfResource(task, total, kind)
    if (share > 0) shares.set(task.framework, (shares.get(task.framework) ?? 0) + share)
  }
  return [...shares]
    .map(([framework, share]) => ({ framework, share }))
    .sort((a, b) => b.share - a.share || (a.framework < b.framework ? -1 : 1))
}
