import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import {
  formatResourceAmount,
  NO_RESOURCES,
  type ResourceKind,
  type Resources,
  resourceAmount,
  resourceKindsOf,
} from '../../../protocols/mesos/resources.ts'
import type { AgentTrackedByMaster, AllocatedTask } from '../../../protocols/mesos/state.ts'
import type { MesosWorld } from '../../../protocols/mesos/world.ts'
import { type AgentShape, buildResourceBar, getAgentInputFiles } from '../layout/agentShapes.ts'
import type { AgentLayout } from '../layout/stageLayout.ts'
import { getAllFrameworkStyles } from '../model/frameworkStyle.ts'
import type { OfferAwaitingUser } from '../model/openOffers.ts'
import {
  getUnusedOfferedResources,
  getWaitingTask,
  previewPlacementOfDraggedTask,
  type UnsentOfferAnswer,
} from './draft.ts'

/**
 * Returns the shapes of the offered agents, as they would look if the user's answer were sent now. If the user is
 * dragging a task over an agent, that task is shown on the agent too.
 */
export function buildOfferedAgentShapes(
  world: MesosWorld,
  answer: OfferAwaitingUser,
  draft: UnsentOfferAnswer,
  positions: readonly AgentLayout[],
  zoom: number,
): AgentShape[] {
  const { held, over } = draft
  const isPreviewing =
    held !== undefined && over !== undefined && previewPlacementOfDraggedTask(answer, draft)?.isPossible === true
  const placed = isPreviewing ? { ...draft.places, [held]: over } : draft.places
  const identities = getAllFrameworkStyles(world)
  const left = getUnusedOfferedResources(answer, placed)
  const files = getAgentInputFiles(world)
  const { agents } = leadingMasterState(world)
  return positions.map((place) => {
    const { name } = place
    const entry = agents[name] as AgentTrackedByMaster
    const launched = Object.keys(placed).filter((task) => placed[task] === name)
    const tasks = launched.map((task) => toAllocatedTask(answer, task))
    const offered = left.get(name) ?? NO_RESOURCES
    const previewEntry: AgentTrackedByMaster = {
      ...entry,
      tasks: [...entry.tasks, ...tasks],

      offered,
      free: NO_RESOURCES,
    }
    const isPreviewed = (task: AllocatedTask) =>
      isPreviewing && task.framework === answer.framework && task.task === held
    return {
      name,
      place,
      bars: place.bars.map(({ kind, box }) =>
        buildResourceBar(kind, box, entry.total, previewEntry, identities, { large: true, zoom }, isPreviewed),
      ),
      status: 'member',
      active: name === over,
      selected: false,
      lines: [
        'left:',
        ...resourceKindsOf(offered).map((kind) => formatResourceAmount(kind, resourceAmount(offered, kind))),
      ],
      executors: [],
      file: files.get(name),
    }
  })
}

function toAllocatedTask(answer: OfferAwaitingUser, name: string): AllocatedTask {
  const { framework } = answer
  return { ...getWaitingTask(answer, name), framework, task: name, attempt: 0, state: 'staging', missing: 0 }
}

/** The height in pixels of one unit of each resource in the agents' bars. */
export type ResourceBarScale = Readonly<Partial<Record<ResourceKind, number>>>

export function getResourceBarScale(
  positions: readonly AgentLayout[],
  capacityOf: (agent: string) => Resources,
): ResourceBarScale {
  const scale: Partial<Record<ResourceKind, number>> = {}
  for (const { name, bars } of positions) {
    for (const { kind, box } of bars) {
      const unit = box.height / resourceAmount(capacityOf(name), kind)
      // Use the smallest number of pixels per unit among all agents. A very small bar is stretched to a minimum height,
      // so it has more pixels per unit than the other bars.
      scale[kind] = Math.min(scale[kind] ?? unit, unit)
    }
  }
  return scale
}
