import type { Address } from '../../../engine/kernel/role.ts'
import { leadingMasterState, mesosLeaderOf } from '../../../protocols/mesos/leader.ts'
import { formatTruncatedNameList } from '../../../protocols/mesos/messages.ts'
import {
  formatResources,
  type ResourceKind,
  type Resources,
  resourceAmount,
} from '../../../protocols/mesos/resources.ts'
import {
  type AgentState,
  type AgentTrackedByMaster,
  type AllocatedTask,
  findTaskAttempt,
  type MesosMasterState,
} from '../../../protocols/mesos/state.ts'
import { type MesosWorld, mesosNodesWithRole } from '../../../protocols/mesos/world.ts'
import { type DisplayedStepDetails, findFieldChangeInCurrentStep } from '../../../scene/frameFocus.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { type FrameworkStylesByName, formatMesosTaskLabel, getFrameworkFill } from '../model/frameworkStyle.ts'
import type { MesosFrame } from '../typedRun.ts'
import { buildExecutorShapes, type ExecutorShape } from './executorShapes.ts'
import type { AgentLayout, MesosStageLayout } from './stageLayout.ts'

/** One segment of an agent's resource bar. Segments are stacked from the bottom. */
export interface ResourceBarSegment {
  readonly id: string
  readonly kind: 'task' | 'offered'
  readonly box: PixelRect
  readonly fill: string
  /** The task's label or the offered amount. Empty if it does not fit. */
  readonly label: string
  /** Whether the task was launched but its executor has not yet reported that it is running. */
  readonly staging: boolean
  /** Whether the last step added or changed this segment. */
  readonly fresh: boolean
}

export interface ResourceBarShape {
  readonly kind: ResourceKind
  readonly box: PixelRect
  readonly segments: readonly ResourceBarSegment[]
  /** The label for the free amount. Undefined if it does not fit. */
  readonly free: { readonly text: string; readonly y: number } | undefined
}

/** `joining` if the master does not count the node as registered, and `down` if the node has crashed. */
export type MesosNodeStatus = 'member' | 'joining' | 'down'

/** The properties that determine the style of a node's border. */
export interface MesosNodeAppearance {
  readonly status: MesosNodeStatus
  /** Whether the node takes part in the current step. */
  readonly active: boolean
  readonly selected: boolean
}

export interface AgentShape extends MesosNodeAppearance {
  readonly name: string
  readonly place: AgentLayout
  readonly bars: readonly ResourceBarShape[]
  /** The lines of text beside the bars: the agent's capacity and status. They are shown only if they fit. */
  readonly lines: readonly string[]
  readonly executors: readonly ExecutorShape[]
  /**
   * The name of the input file that is stored on this agent. It is shown for the whole run, not only while a task reads
   * it.
   */
  readonly file: string | undefined
}

/**
 * Returns the shapes of the agents, with the tasks and offers that the master has recorded for them. A crashed agent
 * therefore still shows its tasks until the master detects the crash.
 */
export function buildAgentShapes(
  frame: MesosFrame,
  focus: DisplayedStepDetails,
  layout: MesosStageLayout,
  identities: FrameworkStylesByName,
  selected: Address | undefined,
  withFiles: boolean,
): AgentShape[] {
  const master = leadingMasterState(frame)
  const change = findFieldChangeInCurrentStep(focus, mesosLeaderOf(frame), 'agents')
  const before = (change?.before ?? master.agents) as MesosMasterState['agents']
  const files = withFiles ? getAgentInputFiles(frame) : new Map<string, string>()
  const inFocus = new Set(focus.nodes)
  return layout.agents.map((place) => {
    const { name } = place
    const state = frame.state(name) as AgentState
    const known = master.agents[name]
    const entry = known?.state === 'active' ? known : undefined
    const isFresh = (task: AllocatedTask) => findTaskAttempt(before[name]?.tasks, task)?.state !== task.state
    const isUp = frame.status(name) === 'up'
    const earlierExecutors = findFieldChangeInCurrentStep(focus, name, 'executors')?.before ?? state.executors
    const executors = isUp ? buildExecutorShapes(state, earlierExecutors as AgentState['executors'], identities) : []
    return {
      name,
      place,
      bars: place.bars.map(({ kind, box }) =>
        buildResourceBar(kind, box, state.total, entry, identities, layout, isFresh),
      ),
      status: !isUp ? 'down' : entry === undefined ? 'joining' : 'member',
      active: inFocus.has(name),
      selected: name === selected,
      lines: [formatResources(state.total), ...(executors.length > 0 ? [] : [formatStatus(entry, isUp)])],
      executors,
      file: files.get(name),
    }
  })
}

/** Builds the bar of one resource from the master's entry for an agent. */
export function buildResourceBar(
  kind: ResourceKind,
  box: PixelRect,
  total: Resources,
  entry: AgentTrackedByMaster | undefined,
  identities: FrameworkStylesByName,
  layout: Pick<MesosStageLayout, 'large' | 'zoom'>,
  isFresh: (task: AllocatedTask) => boolean,
): ResourceBarShape {
  if (entry === undefined) return { kind, box, segments: [], free: undefined }
  const perUnit = box.height / resourceAmount(total, kind)
  const fitsLabel = (height: number) => layout.large && height >= 17 * layout.zoom
  // The free amount is drawn without a box around it, so it needs less height than a task's label.
  const fitsFreeAmount = (height: number) => layout.large && height >= 13 * layout.zoom
  let bottom = box.y + box.height
  const stack = (amount: number): PixelRect => {
    const height = amount * perUnit
    bottom -= height
    return { ...box, y: bottom, height }
  }
  const segments = entry.tasks
    .filter((task) => resourceAmount(task, kind) > 0)
    .map((task): ResourceBarSegment => {
      const style = identities.get(task.framework)
      const place = stack(resourceAmount(task, kind))
      return {
        id: `${task.framework} ${task.task}`,
        kind: 'task',
        box: place,
        fill: getFrameworkFill(style),
        label: fitsLabel(place.height) ? formatMesosTaskLabel(style, task.task, task.job) : '',
        staging: task.state === 'staging',
        fresh: isFresh(task),
      }
    })
  const offered = resourceAmount(entry.offered, kind)
  if (offered > 0) {
    const place = stack(offered)
    // The label must fit inside the dashed outline.
    const label = fitsLabel(place.height - 5 * layout.zoom) ? String(offered) : ''
    segments.push({ id: 'offered', kind: 'offered', box: place, fill: '', label, staging: false, fresh: false })
  }
  const free = resourceAmount(entry.free, kind)
  const height = free * perUnit
  return {
    kind,
    box,
    segments,
    free: fitsFreeAmount(height) && free > 0 ? { text: String(free), y: box.y + height / 2 } : undefined,
  }
}

/** The status of an agent that has no executor. */
function formatStatus(entry: AgentTrackedByMaster | undefined, isUp: boolean): string {
  if (!isUp) return 'down'
  return entry === undefined ? 'not registered' : 'no tasks running'
}

/**
 * Maps each agent to the input files on its disk, named after the jobs that read them. Files remain after their tasks
 * and frameworks are gone.
 */
export function getAgentInputFiles(world: MesosWorld): Map<string, string> {
  const jobs = new Map<string, Set<string>>()
  for (const [, { tasks }] of mesosNodesWithRole(world, 'framework')) {
    for (const { prefers, job } of Object.values(tasks)) {
      for (const agent of prefers) {
        const known = jobs.get(agent) ?? new Set()
        jobs.set(agent, job === null ? known : known.add(job))
      }
    }
  }
  return new Map(
    [...jobs].map(([agent, names]) => [agent, names.size === 0 ? 'input' : formatTruncatedNameList([...names])]),
  )
}
