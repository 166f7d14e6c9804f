import { groups } from 'd3-array'
import { indexItemsBy } from '../../../engine/text/collections.ts'
import {
  type OfferedResourceList,
  type Resources,
  resourcesFit,
  subtractResources,
} from '../../../protocols/mesos/resources.ts'
import type { FrameworkState, TaskLaunch } from '../../../protocols/mesos/state.ts'
import { type FrameworkStyle, formatMesosTaskLabel } from './frameworkStyle.ts'

/** Why a framework chose an agent for a task, from the longest version to the shortest. */
const REASONS_FOR = {
  local: ['input is on this agent', 'input is here', 'input here', 'local'],
  remote: ['fits here, and reads its input remotely', 'fits, remote input', 'fits'],
  inTurn: ['next agent that it fits on', 'next that fits', 'fits'],
  manual: ['your choice', 'chosen'],
} as const

/** Why a framework did not choose an agent for a task. */
const REASONS_AGAINST = {
  tooSmall: ['not enough resources', 'does not fit', 'too big'],
  noInput: ['fits, but its input is elsewhere', 'input is elsewhere', 'no input'],
  alsoPossible: ['also possible', 'possible'],
} as const

const REASONS = { ...REASONS_FOR, ...REASONS_AGAINST }

/** The tasks that a framework placed, or did not place, on one offered agent for the same reason. */
export interface PlacementVerdict {
  readonly reason: keyof typeof REASONS
  readonly isChosen: boolean
  /** From the longest version to the shortest. */
  readonly texts: readonly string[]
  /** The versions of the reason alone, without the tasks. */
  readonly explanations: readonly string[]
}

/**
 * Compares each task of a framework's reply with each offered agent, and returns the verdicts by agent, the chosen
 * tasks first. The reply lists the tasks in the order in which the framework placed them, so a task is compared with
 * the resources that the earlier tasks have left.
 */
export function explainPlacementChoice(
  { tasks, policy, offerAnsweredByUser }: Pick<FrameworkState, 'tasks' | 'policy' | 'offerAnsweredByUser'>,
  identity: FrameworkStyle | undefined,
  parts: OfferedResourceList,
  launches: readonly TaskLaunch[],
): Map<string, PlacementVerdict[]> {
  const left: Map<string, Resources> = indexItemsBy(parts, ({ agent }) => agent)
  const comparisons = launches.flatMap((launch) => {
    const prefers = tasks[launch.task]?.prefers ?? []
    const isLocal = prefers.includes(launch.agent)
    const isByUser =
      policy === 'manual' || (offerAnsweredByUser !== undefined && tasks[launch.task]?.offer === offerAnsweredByUser)
    const reasonFor = isLocal ? 'local' : isByUser ? 'manual' : prefers.length > 0 ? 'remote' : 'inTurn'
    const label = formatMesosTaskLabel(identity, launch.task, launch.job)
    return [...left].map(([agent, free]): { agent: string; label: string; reason: PlacementVerdict['reason'] } => {
      if (agent === launch.agent) {
        left.set(agent, subtractResources(free, launch))
        return { agent, label, reason: reasonFor }
      }
      if (!resourcesFit(launch, free)) return { agent, label, reason: 'tooSmall' }
      return { agent, label, reason: isLocal && !prefers.includes(agent) ? 'noInput' : 'alsoPossible' }
    })
  })
  return new Map(
    groups(
      comparisons,
      ({ agent }) => agent,
      ({ reason }) => reason,
    ).map(([agent, reasons]) => [
      agent,
      reasons
        .map(([reason, group]) =>
          describeVerdict(
            reason,
            group.map(({ label }) => label),
          ),
        )
        .sort((a, b) => Number(b.isChosen) - Number(a.isChosen)),
    ]),
  )
}

/** Says why a framework launches no task on offered resources, if its waiting tasks explain that. */
export function explainDeclinedResources(
  { tasks, queue }: Pick<FrameworkState, 'tasks' | 'queue'>,
  parts: OfferedResourceList,
): readonly string[] {
  const waiting = queue.flatMap((name) => tasks[name] ?? [])
  if (waiting.length === 0) return ['no waiting tasks', 'no tasks']
  const fitting = waiting.filter((task) => parts.some((part) => resourcesFit(task, part)))
  if (fitting.length === 0) return ['no task fits', 'too small']
  const isInputElsewhere = fitting.every(
    (task) => task.prefers.length > 0 && !parts.some(({ agent }) => task.prefers.includes(agent)),
  )
  return isInputElsewhere ? REASONS_AGAINST.noInput.slice(1) : []
}

function describeVerdict(reason: PlacementVerdict['reason'], labels: readonly string[]): PlacementVerdict {
  const isChosen = reason in REASONS_FOR
  const subjects = [
    ...(labels.length <= 3 ? [labels.join(', ')] : []),
    ...(labels.length > 1 ? [`${labels.length} tasks`] : []),
  ]
  const mark = isChosen ? '✓ ' : reason === 'alsoPossible' ? '' : '✕ '
  const texts = subjects.flatMap((subject) => [
    ...REASONS[reason].map((text) => `${mark}${subject}: ${text}`),
    `${subject}: ${REASONS[reason].at(-1)}`,
  ])
  return { reason, isChosen, texts, explanations: REASONS[reason] }
}
