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
import type { AgentEntry, AllocatedTask, FrameworkTask, MesosState } from '../../../protocols/mesos/state.ts'
import { type AgentMark, barOf, filesOf, type Segment } from '../drawing/agentMarks.ts'
import type { AgentPlace } from '../drawing/layout.ts'
import { fillOf, type Identity, taskLabel } from '../identity.ts'
import type { OpenAnswer } from '../picture/answers.ts'
import { type Draft, effectOf, leftOf, taskOf } from './draft.ts'

/**
 * Returns the offered agents as the master would record them if the draft were sent now. Includes the task that the
 * user is dragging over an agent.
 */
export function agentPictures(
  world: World<MesosState>,
  answer: OpenAnswer,
  draft: Draft,
  places: readonly AgentPlace[],
  identities: ReadonlyMap<string, Identity>,
  zoom: number,
): AgentMark[] {
  const { held, over } = draft
  const tries = held !== undefined && over !== undefined && effectOf(answer, draft.places, held, over).isPossible
  const placed = tries ? { ...draft.places, [held]: over } : draft.places
  const left = leftOf(answer, placed)
  const files = filesOf(world)
  const { agents } = leadingMasterState(world)
  return places.map((place) => {
    const { name } = place
    const entry = agents[name] as AgentEntry
    const launched = Object.keys(placed).filter((task) => placed[task] === name)
    const tasks = launched.map((task) => booked(answer, task))
    const offered = left.get(name) ?? NO_RESOURCES
    const then: AgentEntry = {
      ...entry,
      tasks: [...entry.tasks, ...tasks],
      allocated: tasks.reduce<Resources>(addResources, entry.allocated),
      offered,
      free: NO_RESOURCES,
    }
    const isTried = (task: AllocatedTask) => tries && task.framework === answer.framework && task.task === held
    return {
      name,
      place,
      bars: place.bars.map(({ kind, box }) =>
        barOf(kind, box, entry.total, then, identities, { large: true, zoom }, isTried),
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

function booked(answer: OpenAnswer, name: string): AllocatedTask {
  const { framework } = answer
  return { ...taskOf(answer, name), framework, task: name, attempt: 0, state: 'staging', missing: 0 }
}

/** The height in pixels of one unit of each resource in the agents' bars. */
export type Scale = Readonly<Partial<Record<ResourceKind, number>>>

export function scaleOf(places: readonly AgentPlace[], offeredBy: (agent: string) => Resources): Scale {
  const scale: Partial<Record<ResourceKind, number>> = {}
  for (const { name, bars } of places) {
    for (const { kind, box } of bars) {
      const unit = box.height / resourceAmount(offeredBy(name), kind)
      // Use the smallest unit, because very small bars are drawn taller than their true size.
      scale[kind] = Math.min(scale[kind] ?? unit, unit)
    }
  }
  return scale
}

/** The gap between the bars of a task, in pixels. */
const GAP = 6

/** Lays out a task on its own, with one bar per resource at the same scale as the agents' bars. */
export function taskSegments(
  task: FrameworkTask,
  name: string,
  identity: Identity,
  scale: Scale,
  bar: { readonly width: number; readonly most: number },
): { readonly segments: readonly Segment[]; readonly width: number; readonly height: number } {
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
        fill: fillOf(identity),
        label: own >= 17 ? taskLabel(identity, name, task.job) : '',
        staging: false,
        fresh: false,
      }
    }),
    width: kinds.length * (bar.width + GAP) - GAP,
    height,
  }
}
