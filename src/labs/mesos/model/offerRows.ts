import { formatCount } from '../../../engine/text/plural.ts'
import {
  formatAmountInWords,
  formatResources,
  formatResourcesInWords,
  type OfferedResourceList,
  type Resources,
  resourcesFit,
  subtractResources,
  sumResources,
} from '../../../protocols/mesos/resources.ts'
import type { FrameworkState, TaskLaunch } from '../../../protocols/mesos/state.ts'
import type { ResourceCellGroup } from '../layout/resourceCells.ts'
import { type FrameworkStyle, formatMesosTaskLabel } from './frameworkStyle.ts'
import { explainDeclinedResources, explainPlacementChoice, type PlacementVerdict } from './placementChoice.ts'
import type { VisibleOffer } from './visibleOffers.ts'

export interface OfferNote {
  /** From the longest version to the shortest. */
  readonly texts: readonly string[]
  readonly isChosen: boolean
}

/** The resources of one agent in an offer, or of all its agents, and the framework's marks on them. */
export interface OfferRow {
  readonly name: string
  /** Undefined if the row adds up several agents. */
  readonly agent: string | undefined
  /** From the longest version to the shortest. */
  readonly amounts: readonly string[]
  readonly cells: readonly ResourceCellGroup[]
  /** The tasks that the framework places here, and whether it declines resources. The master learns only this much. */
  readonly marks: readonly OfferNote[]
  /** The marks with the framework's reasons. They replace `marks` while the offer is at the framework. */
  readonly reasons: readonly OfferNote[]
  readonly verdicts: readonly PlacementVerdict[]
  /** Whether the key step is about the amount of this row. */
  readonly isHighlighted: boolean
}

type OfferedTaskPlacement = Pick<TaskLaunch, 'task' | 'job' | 'agent'> & Resources

export interface OfferRowOptions {
  readonly framework: FrameworkState
  readonly identity: FrameworkStyle
  /** The tasks of the user's unsent answer. */
  readonly drafted: readonly OfferedTaskPlacement[]
  readonly highlightedAmounts: readonly string[]
  readonly showsReasons: boolean
}

const REST_DECLINED: OfferNote = { texts: ['Rest declined'], isChosen: false }

/** Returns a row for each agent of an offer or, with `isSummary`, one row for all agents. */
export function buildOfferRows(offer: VisibleOffer, isSummary: boolean, options: OfferRowOptions): OfferRow[] {
  const { parts, reply, stage } = offer
  const { framework, identity, drafted, highlightedAmounts } = options
  const launches = reply === undefined ? drafted : reply.kind === 'accept' ? reply.launches : []
  const labelOf = ({ task, job }: Pick<TaskLaunch, 'task' | 'job'>) => formatMesosTaskLabel(identity, task, job)
  // A global scheduler leaves the framework no choice to explain.
  const showsReasons = options.showsReasons && stage === 'answered' && framework.scheduler !== 'global'
  const hasVerdicts = showsReasons && reply?.kind === 'accept' && !isSummary && parts.length > 1
  const verdictsByAgent = hasVerdicts ? explainPlacementChoice(framework, identity, parts, reply.launches) : undefined

  function buildRow(group: OfferedResourceList): OfferRow {
    const agent = group.length === 1 ? group[0]?.agent : undefined
    const amount = sumResources(group)
    const own = launches.filter((launch) => group.some((part) => part.agent === launch.agent))
    const isHighlighted = highlightedAmounts.includes(formatResources(amount))
    // A key step about an unanswered offer is also about the task that fits into it.
    const candidate = isHighlighted && !reply && own.length === 0 ? findTaskThatFits(framework, amount) : undefined
    const used = sumResources(candidate ? [candidate] : own)
    const rest = subtractResources(amount, used)
    const verdicts = verdictsByAgent?.get(agent ?? '') ?? []
    const restNotes = reply && rest.cpus + rest.mem_gb > 0 ? [REST_DECLINED] : []
    let marks: OfferNote[] = []
    let reasons: OfferNote[] = []
    if (own.length > 0) {
      marks = [markPlacedTasks(own, own.map(labelOf), agent === undefined), ...restNotes]
      reasons = verdicts.length > 0 ? [...verdicts, ...restNotes] : []
    } else if (reply) {
      marks = [markDeclined([])]
      const [only, ...others] = verdicts
      if (only && others.length === 0 && only.reason !== 'alsoPossible') reasons = [markDeclined(only.explanations)]
      else if (only) reasons = [...marks, ...verdicts]
      else if (showsReasons && reply.kind === 'decline')
        reasons = [markDeclined(explainDeclinedResources(framework, group))]
    } else if (candidate) {
      marks = [{ texts: [`Task ${labelOf(candidate)} fits here`], isChosen: true }]
    }
    return {
      name: agent ?? formatCount(group.length, 'agent'),
      agent,
      amounts: [formatResourcesInWords(amount), formatAmountInWords('cpus', amount.cpus)],
      cells: [
        { id: 'accepted', use: candidate ? 'planned' : 'task', amount: used, identity },
        { id: 'rest', use: reply ? 'free' : 'offered', amount: rest, isHighlighted },
      ],
      marks,
      reasons,
      verdicts,
      isHighlighted,
    }
  }
  return isSummary ? [buildRow(parts)] : parts.map((part) => buildRow([part]))
}

function markPlacedTasks(
  placed: readonly OfferedTaskPlacement[],
  labels: readonly string[],
  namesAgents: boolean,
): OfferNote {
  const names = [...(labels.length <= 4 ? [labels.join(', ')] : []), formatCount(labels.length, 'task')]
  const detailed = namesAgents
    ? placed.slice(0, 5).map(({ agent }, i) => `${labels[i]} on ${agent}`)
    : [`${names[0]}: ${formatResourcesInWords(sumResources(placed))}`]
  const texts = [...(detailed.length <= 4 ? [detailed.join(', ')] : []), ...names]
  return { texts: texts.map((text) => `✓ ${text}`), isChosen: true }
}

function markDeclined(explanations: readonly string[]): OfferNote {
  return { texts: [...explanations.map((text) => `Declined: ${text}`), 'Declined'], isChosen: false }
}

function findTaskThatFits({ tasks }: FrameworkState, offered: Resources) {
  const found = Object.entries(tasks).find(([, task]) => task.state === 'waiting' && resourcesFit(task, offered))
  return found && { ...found[1], task: found[0] }
}
