import type { World } from '../../../engine/kernel/world.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import {
  addResources,
  formatResourceAmount,
  NO_RESOURCES,
  type ResourceKind,
  type Resources,
  resourceAmount,
  resourceKindsOf,
} from '../../../protocols/mesos/resources.ts'
import type {
  AgentTrackedByMaster,
  AllocatedTask,
  FrameworkTask,
  MesosNodeState,
} from '../../../protocols/mesos/state.ts'
import {
  type AgentShape,
  buildResourceBar,
  getAgentInputFiles,
  type ResourceBarSegment,
} from '../layout/agentShapes.ts'
import type { AgentLayout } from '../layout/stageLayout.ts'
import { type FrameworkStyle, formatMesosTaskLabel, getFrameworkFill } from '../model/frameworkStyle.ts'
import type { OfferAwaitingUser } from '../model/openOffers.ts'
import { getRemainingResources, getWaitingTask, type OfferAnswerDraft, previewTaskPlacement } from './draft.ts'

/**
 * Returns the shapes of the offered agents, as they would look if the user's answer were sent now. If the user is
 * dragging a task over an agent, that task is shown on the agent too.
 */
export function buildOfferedAgentShapes(
  world: World<MesosNodeState>,
  answer: OfferAwaitingUser,
  draft: OfferAnswerDraft,
  positions: readonly AgentLayout[],
  identities: ReadonlyMap<string, FrameworkStyle>,
  zoom: number,
): AgentShape[] {
  const { held, over } = draft
  const isPreviewing =
    held !== undefined && over !== undefined && previewTaskPlacement(answer, draft.places, held, over).isPossible
  const placed = isPreviewing ? { ...draft.places, [held]: over } : draft.places
  const left = getRemainingResources(answer, placed)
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
      allocated: tasks.reduce<Resources>(addResources, entry.allocated),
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
      // Use the smallest scale of all agents. A very small bar is stretched to a minimum height, so its scale would be
      // too large.
      scale[kind] = Math.min(scale[kind] ?? unit, unit)
    }
  }
  return scale
}

/** The gap between the bars of a task, in pixels. */
const GAP = 6

/** Lays out a task on its own, with one bar per resource at the same scale as the agents' bars. */
export function layOutTaskResourceBars(
  task: FrameworkTask,
  name: string,
  style: FrameworkStyle,
  scale: ResourceBarScale,
  bar: { readonly width: number; readonly most: number },
): { readonly segments: readonly ResourceBarSegment[]; readonly width: number; readonly height: number } {
  const kinds = resourceKindsOf(task).filter((kind) => resourceAmount(task, kind) > 0)
  const heights = kinds.map((kind) => Math.max(4, Math.min(bar.most, resourceAmount(task, kind) * (scale[kind] ?? 0))))
  const height = Math.max(18, ...heights)
  return {
    segments: kinds.map((kind, i) => {
      const own = heights[i] as number
      return {
        id: `${name} ${kind}`,
        kind: 'task',
        box: { x: i * (bar.width + GAP), y: height - own, width: bar.width, height: own },
        fill: getFrameworkFill(style),
        label: own >= 17 ? formatMesosTaskLabel(style, name, task.job) : '',
        staging: false,
        fresh: false,
      }
    }),
    width: kinds.length * (bar.width + GAP) - GAP,
    height,
  }
}
