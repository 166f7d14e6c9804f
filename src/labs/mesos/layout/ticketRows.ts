import { group as groupBy } from 'd3-array'
import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { totalClusterResources } from '../../../protocols/mesos/master/allocationState.ts'
import {
  formatAmountInWords,
  formatResources,
  formatResourcesInWords,
  type Resources,
  resourcesFit,
  subtractResources,
  sumResources,
} from '../../../protocols/mesos/resources.ts'
import type { AgentTrackedByMaster, MesosMasterState } from '../../../protocols/mesos/state.ts'
import { frameworkStateOf, type MesosWorld } from '../../../protocols/mesos/world.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { type FrameworkStyle, type FrameworkStylesByName, formatMesosTaskLabel } from '../model/frameworkStyle.ts'
import type { OfferedPart } from '../model/offersAndLaunches.ts'
import { explainPlacementChoice, type PlacementVerdict } from '../model/placementChoice.ts'
import type { ResourceCellGroup } from './resourceCells.ts'
import type { MesosStageLayout } from './stageLayout.ts'

/** The master's record of the free resources of one agent, or of all agents in a large cluster. */
export interface OfferTicketRow {
  readonly name: string
  readonly box: PixelRect
  /** The text after the name, from the longest version to the shortest. */
  readonly amounts: readonly string[]
  /** The amount of CPUs, for a row in which no version of `amounts` fits. */
  readonly cpuAmount: string
  readonly cells: readonly ResourceCellGroup[]
  /** The framework's answer, from the longest version to the shortest. */
  readonly notes: readonly string[]
  /** While a reply is in flight, the reasons for and against this agent. They replace `notes` if they fit. */
  readonly verdicts: readonly PlacementVerdict[]
  /** The framework whose tasks are drawn on these resources. */
  readonly acceptedBy: FrameworkStyle | undefined
  readonly isOffered: boolean
  /** Whether the framework has declined the whole offer. Only meaningful if `isOffered`. */
  readonly isDeclined: boolean
  readonly isNewOffer: boolean
  /** Whether the offer stays open because its framework has crashed. */
  readonly isLocked: boolean
  /** Whether the key step is about the amount of this row. */
  readonly isHighlighted: boolean
}

interface TicketRowOptions {
  readonly highlightedAmounts: readonly string[]
  readonly showsVerdicts: boolean
  /** Whether a row notes the allocated resources and an unnoticed crash. The master's card of beliefs replaces these notes. */
  readonly showsUsage: boolean
}

const MIN_OFFER_ROW_HEIGHT = 70

const INACTIVE_AGENT_LABELS: Partial<Record<AgentTrackedByMaster['state'], string>> = {
  recovering: 'no report yet',
  lost: 'marked dead',
  removed: 'removed',
}

export function buildOfferTicketRows(
  world: MesosWorld,
  names: readonly string[],
  offered: ReadonlyMap<string, OfferedPart>,
  identities: FrameworkStylesByName,
  layout: MesosStageLayout,
  { highlightedAmounts, showsVerdicts, showsUsage }: TicketRowOptions,
): OfferTicketRow[] {
  const master = leadingMasterState(world)
  // A large cluster has one row for each framework's offer, if these rows fit.
  const byReceiver = groupBy([...offered.values()], ({ framework }) => framework)
  const hasOfferRows = byReceiver.size > 1 && byReceiver.size * MIN_OFFER_ROW_HEIGHT <= layout.master.height
  const offerGroups = hasOfferRows ? [...byReceiver.values()].map((parts) => parts.map(({ agent }) => agent)) : [names]
  const groups = layout.hasRows ? names.map((name) => [name]) : offerGroups
  const height = layout.master.height / groups.length
  const receivers = [...offered.values()].filter(({ isOpen }) => isOpen).map(({ framework }) => framework)
  const verdicts = new Map(showsVerdicts && layout.hasRows ? listVerdictsOfReplies(world, offered, identities) : [])

  return groups.map((group, i) => {
    const parts = group.flatMap((name) => offered.get(name) ?? [])
    const entries = group.flatMap((name) => master.agents[name] ?? [])
    const active = entries.filter(({ state }) => state === 'active')
    const amount = sumResources(parts.length > 0 ? parts : active.flatMap(({ free, offered }) => [free, offered]))
    const part = parts.find(({ reply }) => reply) ?? parts[0]
    const launches = part?.reply?.kind === 'accept' ? part.reply.launches : []
    const own = launches.filter(({ agent }) => group.includes(agent))
    const accepted = sumResources(own)
    const identity = identities.get(part?.framework ?? '')
    const isOffered = parts.some(({ isOpen }) => isOpen)
    const isDeclined = !parts.some(({ isOpen, reply }) => isOpen && reply?.kind !== 'decline')
    const isLocked = isOffered && parts.every(({ framework, reply }) => !reply && isNodeCrashed(world, framework))
    const words = formatResourcesInWords(amount)
    const isHighlighted = active.length > 0 && highlightedAmounts.includes(formatResources(amount))
    // A key step about an unanswered offer is also about the task that fits into it.
    const candidate = isHighlighted && identity && !part?.reply ? findTaskThatFits(world, identity, amount) : undefined
    const used = candidate?.amount ?? accepted
    const verb = own.length > 0 ? 'accepts' : 'declines'
    const answer = `${part?.framework} ${verb}`
    const notes = own.length > 0 ? [`${answer} ${formatResourcesInWords(accepted)}`, answer, verb] : [answer, verb]
    const offerNotes =
      part && groups.length > 1 && byReceiver.size > 1 ? [`Offered to ${part.framework}`, part.framework] : []
    // The master lists a crashed agent as free until it has missed enough reports.
    const isOutdated = showsUsage && layout.hasRows && active.length > 0 && isNodeCrashed(world, group.join())
    const isLeftOut = receivers.length > 0 && parts.length === 0 && active.length > 0
    const otherNotes = isLeftOut ? explainWhyNotOffered(master, group.join(), amount, receivers) : offerNotes
    const tasks = showsUsage && offered.size === 0 ? active.flatMap(({ tasks }) => tasks) : []
    const usage = [`Allocated: ${formatResourcesInWords(sumResources(tasks))}`]
    const unusedNotes =
      otherNotes.length === 0 && active.length > 0 && offered.size === 0 ? describeQuota(master) : otherNotes
    const idleNotes = isOutdated ? ['Crash not noticed yet', 'Unnoticed'] : tasks.length > 0 ? usage : unusedNotes
    return {
      name: layout.hasRows ? group.join() : formatCount(parts.length || active.length || group.length, 'agent'),
      box: { ...layout.master, y: layout.master.y + i * height, height },
      amounts:
        active.length > 0
          ? [`${words} ${isLocked ? 'locked' : 'free'}`, words]
          : [INACTIVE_AGENT_LABELS[entries[0]?.state ?? 'active'] ?? 'not registered'],
      cpuAmount: active.length > 0 ? formatAmountInWords('cpus', amount.cpus) : '',
      cells: [
        { id: 'accepted', use: candidate ? 'planned' : 'task', amount: used, identity },
        {
          id: 'rest',
          use: isDeclined ? 'free' : 'offered',
          amount: subtractResources(amount, used),
          isHighlighted,
        },
      ],
      notes: part?.reply ? notes : candidate ? [`Task ${candidate.label} fits here`] : idleNotes,
      verdicts: verdicts.get(group.join()) ?? [],
      acceptedBy: own.length > 0 || candidate ? identity : undefined,
      isOffered,
      isDeclined,
      isLocked,
      isNewOffer: parts.some(({ isNew }) => isNew),
      isHighlighted,
    }
  })
}

/** Explains the replies that are in flight. A global scheduler, or an offer of one agent, leaves no choice to explain. */
function listVerdictsOfReplies(
  world: MesosWorld,
  offered: ReadonlyMap<string, OfferedPart>,
  identities: FrameworkStylesByName,
) {
  const openParts = [...offered.values()].filter(({ isOpen }) => isOpen)
  return [...groupBy(openParts, ({ reply }) => reply)].flatMap(([reply, parts]) => {
    const name = parts[0]?.framework ?? ''
    const framework = frameworkStateOf(world, name)
    if (reply?.kind !== 'accept' || framework.scheduler === 'global' || parts.length < 2) return []
    return [...explainPlacementChoice(framework, identities.get(name), parts, reply.launches)]
  })
}

/** A quota names no agent, so an idle agent is reserved only if a quota needs all of some resource in the cluster. */
function describeQuota(master: MesosMasterState): string[] {
  // The other scheduler architectures ignore quotas.
  if (master.scheduler !== undefined) return []
  const total = totalClusterResources(master)
  const [role] =
    Object.entries(master.registry.quotas).find(([, { guarantee }]) =>
      (['cpus', 'mem_gb'] as const).some((kind) => (guarantee[kind] ?? 0) >= total[kind]),
    ) ?? []
  return role === undefined ? [] : [`Reserved for ${role}`, 'Reserved']
}

/** Returns the note of an agent that is in no open offer, from the longest version to the shortest. */
function explainWhyNotOffered(master: MesosMasterState, agent: string, free: Resources, receivers: readonly string[]) {
  const isFiltered = receivers.every((name) =>
    master.frameworks[name]?.filters[agent]?.some((declined) => resourcesFit(free, declined)),
  )
  const shortage = free.cpus <= 0 ? 'no free CPU' : free.mem_gb <= 0 && 'no free memory'
  const reason = shortage || (isFiltered && 'declined earlier')
  return [...(reason ? [`Not offered: ${reason}`] : []), 'Not offered']
}

function findTaskThatFits(world: MesosWorld, identity: FrameworkStyle, offered: Resources) {
  const { tasks } = frameworkStateOf(world, identity.name)
  const [name, task] =
    Object.entries(tasks).find(([, one]) => one.state === 'waiting' && resourcesFit(one, offered)) ?? []
  return name && task ? { label: formatMesosTaskLabel(identity, name, task.job), amount: task } : undefined
}
