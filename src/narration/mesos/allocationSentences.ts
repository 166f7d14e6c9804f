import type { Address } from '../../engine/kernel/role.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import { distinctItems, typedObjectKeys } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { ALLOCATION_MODULES, type FrameworkShare } from '../../protocols/mesos/allocator/modules.ts'
import type { RoleQuota } from '../../protocols/mesos/allocator/quota.ts'
import type { SkippedFramework } from '../../protocols/mesos/allocator/round.ts'
import type { RankingReason } from '../../protocols/mesos/allocator/sorter.ts'
import type { MesosAllocationFact } from '../../protocols/mesos/facts.ts'
import { formatAgentNamesInOffer, formatTruncatedNameList } from '../../protocols/mesos/messages.ts'
import { formatResourceShare, formatResourcesInWords, RESOURCE_LABELS } from '../../protocols/mesos/resources.ts'
import type { AllocationModuleName } from '../../protocols/mesos/scenario/config.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { changedValueInSentence, nodeInSentence, say, wrongValueInSentence } from '../sentence.ts'
import {
  formatNamesOfPlacedTasks,
  formatTaskLaunches,
  formatTotalResources,
  masterAsSentenceSubject as master,
  NEXT_OFFER_CRITERION_TEXTS,
} from './phrases.ts'
import { formatMesosTask, formatMesosTasks } from './taskLabels.ts'

export const mesosAllocationSentences: SentencesByFactKind<MesosAllocationFact> = {
  offerMade({ decision: { picked, parts, standings, passed, reason }, allocator, isFirstInRound }, self) {
    const module = ALLOCATION_MODULES[allocator]
    const own = standings.find(({ framework }) => framework === picked) as FrameworkShare
    const all = formatTotalResources(parts)
    const send = {
      line: 'allocate.send',
      value: `to ${picked}`,
      sends: say`offers ${nodeInSentence(picked)} ${changedValueInSentence(all)} on ${formatAgentNamesInOffer(parts)}`,
    }
    // Only the first offer of a round explains why its framework was picked.
    if (!isFirstInRound) return send
    return [
      { line: 'allocate.pick', value: `${picked}, ${module.formatSortKey(own.figure)}` },
      {
        line: 'allocate.offer',
        value: all,
        says: say`${master(self)} picks ${nodeInSentence(picked)}${passed.length > 0 ? describeSkipped(passed) : describePrecedence(allocator, reason)}`,
      },
      send,
    ]
  },
  noOfferMade: (fact, self) => ({ line: 'allocate.offer', value: 'nothing', says: describeNoOffer(fact, self) }),
  noOffersWanted: (_, self) => ({
    says: say`${master(self)} makes no offer in this round, because no framework is asking for offers`,
  }),
  offerAccepted(fact, self, world) {
    const { framework, launched, hasConflicts } = fact
    const all = formatTotalResources(launched)
    const outcome =
      launched.length === 0
        ? {
            says: hasConflicts
              ? say`${master(self)} rejects ${nodeInSentence(framework)}’s tasks, because the chosen resources are no longer free`
              : say`${master(self)} frees the offered resources, because ${nodeInSentence(framework)} launched no tasks`,
          }
        : {
            says: say`${master(self)} allocates ${changedValueInSentence(all)} to ${nodeInSentence(framework)}${describeAllocationEffect(fact)}`,
            sends:
              launched.length > 2
                ? say`sends ${launched.length} tasks to the agents`
                : say`sends ${launched.map(({ task, agent }) => `${formatMesosTask(world, framework, task)} to ${agent}`).join(' and ')}`,
          }
    return [
      { line: 'accept.book', value: all },
      { line: 'accept.run', value: formatTaskLaunches(launched), ...outcome },
    ]
  },
  lateAcceptRejected: ({ framework }, self) => ({
    line: 'accept.book',
    value: 'offer still open',
    outcome: false,
    says: say`${master(self)} rejects ${nodeInSentence(framework)}’s reply, because the offer is no longer open`,
  }),
  launchesRefused: ({ framework, launches }, _, world) => ({
    sends: say`tells ${nodeInSentence(framework)} that ${formatMesosTasks(
      world,
      framework,
      launches.map(({ task }) => task),
    )} cannot run`,
  }),
  offerDeclined: ({ framework, parts, refuse_us }, self) => [
    { line: 'decline.back', value: formatTotalResources(parts) },
    {
      line: 'decline.filter',
      value: refuse_us === 0 ? 'none' : `${refuse_us / 1e6} s`,
      says:
        refuse_us === 0
          ? say`${master(self)} ${changedValueInSentence('frees the resources')} that ${nodeInSentence(framework)} declined on ${formatAgentNamesInOffer(parts)}`
          : say`${master(self)} ${changedValueInSentence('frees the declined resources')} on ${formatAgentNamesInOffer(parts)} and sets a filter: it will not offer them to ${nodeInSentence(framework)} for ${refuse_us / 1e6} s`,
    },
  ],
  offerRescinded: ({ framework }) => ({ sends: say`withdraws its offer to ${nodeInSentence(framework)}` }),
  offerTimedOut: ({ framework }, self) => ({
    line: 'rescind.back',
    value: framework,
    says: say`${master(self)} ${changedValueInSentence('withdraws the offer')}, because ${nodeInSentence(framework)} did not answer in time`,
    sends: say`notifies ${nodeInSentence(framework)}`,
  }),
  filterExpired: ({ framework, agents }, self) => ({
    line: 'decline.filter',
    value: framework,
    says:
      agents.length === 0
        ? say`${master(self)} stops blocking offers of resources that ${nodeInSentence(framework)} declined, but has nothing new to offer ${framework}`
        : say`${master(self)} has waited long enough and may again offer ${nodeInSentence(framework)} the resources that ${framework} declined on ${agents.length === 1 ? `agent ${agents[0]}` : `${agents.length} agents`}`,
  }),
  offersSuppressed: ({ framework }, self) => ({
    line: 'suppress.note',
    value: framework,
    says: say`${master(self)} ${changedValueInSentence('stops making offers')} to ${nodeInSentence(framework)}, because ${nodeInSentence(framework)} asked it to stop`,
  }),
  // The narration has only two lines. If the master makes an offer in the same step, the sentence about that offer
  // needs both lines, so the request to resume offers gets no sentence.
  offersRevived: ({ framework, isOfferMade }) => ({
    line: 'revive.note',
    value: framework,
    ...(!isOfferMade && { says: say`Offers to ${nodeInSentence(framework)} ${changedValueInSentence('resume')}` }),
  }),
  weightSet: ({ role, weight }, self) => ({
    says: say`${master(self)} gives role ${role} ${changedValueInSentence(`a weight of ${weight}`)}, starting with the next allocation round`,
  }),
  quotaSet: ({ role, quota }, self) => ({
    says: say`${master(self)} gives role ${role} ${changedValueInSentence(formatQuota(quota))} for future allocations`,
  }),
  quotaRejected: ({ role, held }, self) => ({
    says: say`${master(self)} ${changedValueInSentence('rejects the quota')}, because role ${role} already holds ${formatResourcesInWords(held)}, which exceeds the limit`,
  }),

  partitionOffered: ({ framework, parts }, self) => [
    { line: 'allocate.pick', value: framework },
    { line: 'allocate.offer', value: formatTotalResources(parts) },
    {
      line: 'allocate.send',
      value: `to ${framework}`,
      says: say`${master(self)} gives ${nodeInSentence(framework)} ${changedValueInSentence(formatTotalResources(parts))} from ${framework}’s own partition`,
    },
  ],
  tasksQueuedGlobally: ({ framework, count }, self) => ({
    line: 'handOver.queue',
    value: `${count} from ${framework}`,
    says: say`${master(self)} adds ${changedValueInSentence(formatCount(count, 'new task'))} from ${nodeInSentence(framework)} to the global queue`,
  }),
  jobPlanned: ({ tasks }, self) => ({
    line: 'handOver.decide',
    value: formatCount(tasks.length, 'task'),
    says: say`${master(self)} has ${changedValueInSentence(`finished planning ${formatCount(tasks.length, 'task')}`)}`,
  }),
  tasksAssigned: ({ framework, tasks }, self, world) => [
    { line: 'allocate.pick', value: formatTaskLaunches(tasks) },
    {
      line: 'allocate.send',
      value: `to ${framework}`,
      says: say`${master(self)} tells ${nodeInSentence(framework)} to launch ${changedValueInSentence(formatTaskLaunches(tasks.map((one) => ({ ...one, task: formatMesosTask(world, framework, one.task) }))))}, following its own plan`,
    },
  ],
  stateShared: ({ frameworks, copies }, self) => [
    ...copies.map((parts) => ({ line: 'allocate.offer', value: formatTotalResources(parts) })),
    {
      line: 'allocate.send',
      value: `to ${formatTruncatedNameList(frameworks)}`,
      says: say`${master(self)} shows ${changedValueInSentence('all free resources')} to ${formatTruncatedNameList(frameworks)} without locking them`,
    },
  ],
  conflictsFound: ({ framework, launches }) => ({
    line: 'accept.conflict',
    value: formatNamesOfPlacedTasks(launches),
    outcome: true,
    sends: say`reports ${wrongValueInSentence(launches.length === 1 ? `a conflict on agent ${launches[0]?.agent}` : `${launches.length} conflicts`)} to ${nodeInSentence(framework)}`,
  }),
}

/** Says which nodes must register before the master makes offers. Returns undefined if there are none. */
export function describeWaitForRegistrations(
  self: Address,
  frameworks: readonly string[],
  agentCount: number,
): Sentence | undefined {
  if (frameworks.length > 0)
    return say`${master(self)} makes no offers until ${formatTruncatedNameList(frameworks)} ${frameworks.length === 1 ? 'has' : 'have'} registered`
  if (agentCount === 0) return undefined
  return say`${master(self)} makes no offers until ${changedValueInSentence(`${formatCount(agentCount, 'more agent has', 'more agents have')} re-registered`)}, so that it does not violate a quota`
}

function describeNoOffer(fact: MesosAllocationFact & { kind: 'noOfferMade' }, self: Address): Sentence {
  const pause = describeWaitForRegistrations(self, fact.awaitedFrameworks, fact.awaitedAgentCount)
  if (pause !== undefined) return pause
  if (fact.hasFreeResources)
    return say`${master(self)} makes no offer in this round, because no framework currently wants the free resources${fact.hasQuotas ? ' that are not reserved by a quota' : ''}`
  const holders = distinctItems(fact.holders)
  return holders.length === 0
    ? say`${master(self)} has no free resources to offer`
    : say`${master(self)} has no free resources to offer, because ${formatTruncatedNameList(holders)} ${holders.length === 1 ? 'has not answered its offer' : 'have not answered their offers'}`
}

/** Returns an optional clause about the shares or the unused resources after an allocation. */
function describeAllocationEffect({
  scheduler,
  equalShares,
  exceedsFairShare,
  launched,
  unused,
}: MesosAllocationFact & { kind: 'offerAccepted' }): string {
  if (scheduler !== undefined) return ''
  if (equalShares !== undefined) {
    const [own, other] = equalShares
    return `, whose dominant share (${formatResourceShare(own.dominant)}, ${RESOURCE_LABELS[own.resource]}) now equals ${other.framework}’s (${RESOURCE_LABELS[other.resource]})`
  }
  if (exceedsFairShare && launched.length > 1)
    return ', more than its fair share, as DRF does not limit an offer’s size'
  return unused.length === 0 ? '' : ` and frees the remaining ${formatTotalResources(unused)}`
}

/** Explains why a framework ranks above the next one: ", which has the lowest dominant share (0% vs. Hadoop’s 20%)". */
function describePrecedence(allocator: AllocationModuleName, precedence: RankingReason | null): string {
  const module = ALLOCATION_MODULES[allocator]
  if (precedence === null) return ', the only registered framework'
  const { by, first, second } = precedence
  const isWeighted = allocator !== 'priority' && (first.weight !== 1 || second.weight !== 1)
  if (by === 'figure')
    return `, which has ${NEXT_OFFER_CRITERION_TEXTS[allocator]}${isWeighted ? ' per unit of weight' : ''} (${module.formatSortKey(first.figure)} vs. ${second.name}’s ${module.formatSortKey(second.figure)})`
  const tie = `, which ties with ${second.name} at ${module.formatSortKey(first.figure)}`
  return by === 'allocations' ? `${tie} but has had fewer offers` : `${tie} but comes first alphabetically`
}

/** Explains why higher-ranked frameworks were skipped: ", because MPI does not want offers". */
function describeSkipped(passed: readonly SkippedFramework[]): string {
  const reasons = typedObjectKeys(SKIP_EXPLANATIONS).flatMap((because) => {
    const names = passed.filter((item) => item.because === because).map(({ framework }) => framework)
    return names.length === 0 ? [] : SKIP_EXPLANATIONS[because](formatTruncatedNameList(names), names.length === 1)
  })
  return `, because ${reasons.join(' and ')}`
}

const SKIP_EXPLANATIONS: Record<SkippedFramework['because'], (names: string, isOne: boolean) => string> = {
  suppressed: (names, isOne) => `${names} ${isOne ? 'does' : 'do'} not want offers`,
  filtered: (names, isOne) => `${names} ${isOne ? 'has' : 'have'} declined the free resources`,
  quota: (names, isOne) => `${names} ${isOne ? 'has reached its quota limit' : 'have reached their quota limits'}`,
  kept: (names) => `the resources are reserved by a quota, so ${names} cannot have them`,
}

function formatQuota({ guarantee, limit }: RoleQuota): string {
  const guaranteeText = formatResourcesInWords(guarantee)
  const limitText = formatResourcesInWords(limit)
  return [
    guaranteeText === '' ? 'no guarantee' : `a guarantee of ${guaranteeText}`,
    ...(limitText === '' ? [] : [`a limit of ${limitText}`]),
  ].join(' and ')
}
