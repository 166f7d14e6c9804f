import { group as groupBy } from 'd3-array'
import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { totalClusterResources } from '../../../protocols/mesos/master/allocationState.ts'
import {
  formatAmountInWords,
  formatResources,
  formatResourcesInWords,
  type Resources,
  resourcesFit,
  sumResources,
} from '../../../protocols/mesos/resources.ts'
import type { AgentTrackedByMaster, MesosMasterState } from '../../../protocols/mesos/state.ts'
import type { MesosWorld } from '../../../protocols/mesos/world.ts'
import { type PixelRect, rectsOverlap } from '../../../scene/graphics/geometry.ts'
import type { OfferedPart } from '../model/offersAndLaunches.ts'
import type { OfferCardShape } from './offerCards.ts'
import type { ResourceCellGroup } from './resourceCells.ts'
import type { MesosStageLayout } from './stageLayout.ts'

/** The master's record of the free resources of one agent, or of all agents in a large cluster. */
export interface MasterRow {
  readonly name: string
  readonly box: PixelRect
  /** The text after the name, from the longest version to the shortest. */
  readonly amounts: readonly string[]
  /** The amount of CPUs, for a row in which no version of `amounts` fits. */
  readonly cpuAmount: string
  readonly cells: readonly ResourceCellGroup[]
  /** From the longest version to the shortest. */
  readonly notes: readonly string[]
  readonly isOffered: boolean
  /** Whether the framework has declined the whole offer. Only meaningful if `isOffered`. */
  readonly isDeclined: boolean
  /** Whether the card of an offer has taken the cells of this row. */
  readonly isOnCard: boolean
  /** Whether the card of a returned offer takes the place of this row. */
  readonly isCovered: boolean
  /** Whether the offer stays open because its framework has crashed. */
  readonly isLocked: boolean
  /** Whether the key step is about the amount of this row. */
  readonly isHighlighted: boolean
}

interface MasterRowOptions {
  readonly highlightedAmounts: readonly string[]
  /** Whether a row notes the allocated resources and an unnoticed crash. The master's card of beliefs replaces these notes. */
  readonly showsUsage: boolean
}

const MIN_OFFER_ROW_HEIGHT = 70

const INACTIVE_AGENT_LABELS: Partial<Record<AgentTrackedByMaster['state'], string>> = {
  recovering: 'no report yet',
  lost: 'marked dead',
  removed: 'removed',
}

export function buildMasterRows(
  world: MesosWorld,
  names: readonly string[],
  offeredParts: ReadonlyMap<string, OfferedPart>,
  offerCards: readonly OfferCardShape[],
  layout: MesosStageLayout,
  { highlightedAmounts, showsUsage }: MasterRowOptions,
): MasterRow[] {
  const master = leadingMasterState(world)
  const offered = new Map([...offeredParts].filter(([, { isOpen }]) => isOpen))
  const returned = offerCards.filter(({ stage }) => stage === 'returned')
  // A large cluster has one row for each framework's offer, if these rows fit.
  const byReceiver = groupBy([...offered.values()], ({ framework }) => framework)
  const hasOfferRows = byReceiver.size > 1 && byReceiver.size * MIN_OFFER_ROW_HEIGHT <= layout.master.height
  const offerGroups = hasOfferRows ? [...byReceiver.values()].map((parts) => parts.map(({ agent }) => agent)) : [names]
  const groups = layout.hasRows ? names.map((name) => [name]) : offerGroups
  const height = layout.master.height / groups.length
  const receivers = [...byReceiver.keys()]

  return groups.map((group, i) => {
    const parts = group.flatMap((name) => offered.get(name) ?? [])
    const entries = group.flatMap((name) => master.agents[name] ?? [])
    const active = entries.filter(({ state }) => state === 'active')
    const amount = sumResources(parts.length > 0 ? parts : active.flatMap(({ free, offered }) => [free, offered]))
    const box = { ...layout.master, y: layout.master.y + i * height, height }
    const isOffered = parts.length > 0
    const isDeclined = parts.every(({ reply }) => reply?.kind === 'decline')
    const isLocked = isOffered && parts.every(({ framework, reply }) => !reply && isNodeCrashed(world, framework))
    const holders = distinctItems(parts.map(({ framework }) => framework))
    const hasRowOn = ({ rows }: OfferCardShape) =>
      rows.some(({ agent }) => agent === undefined || group.includes(agent))
    const isOnCard = offerCards.some(
      (card) => card.stage !== 'returned' && card.scale && holders.includes(card.framework) && hasRowOn(card),
    )
    const words = formatResourcesInWords(amount)
    const isHighlighted = active.length > 0 && highlightedAmounts.includes(formatResources(amount))
    const offerNotes = isOffered ? [`Offered to ${holders.join(', ')}`, 'Offered'] : []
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
      box,
      amounts:
        active.length > 0
          ? [`${words} ${isLocked ? 'locked' : 'free'}`, words]
          : [INACTIVE_AGENT_LABELS[entries[0]?.state ?? 'active'] ?? 'not registered'],
      cpuAmount: active.length > 0 ? formatAmountInWords('cpus', amount.cpus) : '',
      cells: [{ id: 'rest', use: isOffered ? 'offered' : 'free', amount, isHighlighted }],
      notes: idleNotes,
      isOffered,
      isDeclined,
      isLocked,
      isOnCard,
      isCovered: returned.some((card) => rectsOverlap(card.box, box)),
      isHighlighted,
    }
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
