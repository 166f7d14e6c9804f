import { isNodeCrashed, isNodeUp } from '../../../engine/kernel/world.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { formatMesosMaster } from '../../../narration/mesos/phrases.ts'
import { formatShortMesosTask } from '../../../narration/mesos/taskLabels.ts'
import { ALLOCATION_MODULES } from '../../../protocols/mesos/allocator/modules.ts'
import { mesosLeaderOf } from '../../../protocols/mesos/leader.ts'
import { AGENT_REREGISTRATION_TIMEOUT_us, MAX_MISSED_AGENT_REPORTS } from '../../../protocols/mesos/master/agents.ts'
import { previewNextOffer, rankFrameworks } from '../../../protocols/mesos/master/allocation.ts'
import { frameworksWantingOffers, hasOfferableResources } from '../../../protocols/mesos/master/allocationState.ts'
import { MAX_UNANSWERED_HEARTBEATS } from '../../../protocols/mesos/master/frameworks.ts'
import { frameworksYetToRegister } from '../../../protocols/mesos/master/registrationWait.ts'
import { formatTruncatedNameList } from '../../../protocols/mesos/messages.ts'
import {
  addResources,
  formatResourcesInWords,
  subtractResources,
  sumResources,
} from '../../../protocols/mesos/resources.ts'
import {
  type AgentState,
  type AgentTrackedByMaster,
  type FrameworkTrackedByMaster,
  findTaskAttempt,
  type MesosMasterState,
  type MesosNodeState,
} from '../../../protocols/mesos/state.ts'
import type { Belief, BeliefTable } from '../../../scene/beliefs.ts'
import type { MesosFrame } from '../typedRun.ts'
import { findOutage, isExchangingMessages } from './reachability.ts'
import { findSilenceTimeout } from './timeouts.ts'

type MesosBelief = Belief<MesosNodeState>

/** The leader's entry for one agent or framework. */
interface Member<Entry> {
  readonly m: MesosMasterState
  readonly self: string
  readonly name: string
  readonly entry: Entry
}

const watchSilence =
  ({ m, self, name, entry }: Member<{ readonly silent: number }>, limit: number) =>
  (frame: MesosFrame) =>
    findSilenceTimeout(frame, {
      master: self,
      sender: name,
      timer: 'watch',
      interval_us: m.report_us,
      rounds: entry.silent,
      limit,
    })

/** Describes a node that the master has stopped waiting for. The belief is wrong if that node runs. */
const describeSuspect = ({ self, name }: Member<unknown>, believed: string, heartbeat: string): MesosBelief => ({
  subject: name,
  node: name,
  believed,
  findTruth: (frame) => (isNodeUp(frame, name) && !isExchangingMessages(frame, name, self) ? 'alive' : undefined),
  findCorrection: (frame) => `${heartbeat}${findOutage(frame, name, self) ? ' after the partition' : ''}`,
})

function describeOutageOfAgent(frame: MesosFrame, name: string, master: string): string | undefined {
  const lost = isNodeCrashed(frame, name) ? (frame.state(name) as AgentState).tasks : []
  const labels = lost.map(({ framework, task }) => formatShortMesosTask(frame, framework, task))
  return labels.length > 0 ? `crashed, ${formatTruncatedNameList(labels)} lost` : findOutage(frame, name, master)
}

function describeAgent(member: Member<AgentTrackedByMaster>): MesosBelief {
  const { m, self, name, entry } = member
  if (entry.state === 'lost') return describeSuspect(member, 'dead', 'its next report')
  const row = { subject: name, node: name }
  if (entry.state === 'recovering')
    return {
      ...row,
      believed: 'will register again',
      findTruth: (frame) => findOutage(frame, name, self),
      findCorrection: () => 'the timeout',
      findTimeout: watchSilence(member, Math.floor(AGENT_REREGISTRATION_TIMEOUT_us / m.report_us) + 1),
    }
  return {
    ...row,
    believed: 'alive',
    findTruth: (frame) => describeOutageOfAgent(frame, name, self),
    findCorrection: () => 'the timeout',
    findTimeout: watchSilence(member, MAX_MISSED_AGENT_REPORTS + 1),
  }
}

function describeFramework(member: Member<FrameworkTrackedByMaster>): MesosBelief {
  const { self, name, entry } = member
  if (entry.state === 'recovering') return { subject: name, node: name, believed: 'not registered yet' }
  if (!entry.connected) return describeSuspect(member, 'disconnected', 'its next heartbeat')
  return {
    subject: name,
    node: name,
    believed: 'alive',
    findTruth: (frame) => findOutage(frame, name, self),
    findCorrection: () => 'the timeout',
    findTimeout: watchSilence(member, MAX_UNANSWERED_HEARTBEATS + 1),
  }
}

const describeFreeResources = ({ self, name, entry }: Member<AgentTrackedByMaster>): MesosBelief => ({
  subject: name,
  // As in the figure, offered resources count as free until a task takes them.
  believed: `${formatResourcesInWords(addResources(entry.free, entry.offered))} free`,
  findTruth(frame) {
    if (isNodeCrashed(frame, name)) return 'no resources'
    const { tasks, total } = frame.state(name) as AgentState
    const hasEndedTask = entry.tasks.some((task) => task.state === 'running' && !findTaskAttempt(tasks, task))
    if (!hasEndedTask || isExchangingMessages(frame, name, self)) return undefined
    return `${formatResourcesInWords(subtractResources(total, sumResources(tasks)))} free`
  },
  findCorrection: (frame) => (findOutage(frame, name, self) ? 'the timeout' : 'its next report'),
})

/** The rows keep the order of registration, so that they do not trade places when a share changes. */
function listShares(m: MesosMasterState): MesosBelief[] {
  const { title, formatSortKey } = ALLOCATION_MODULES[m.allocator]
  const noun = m.allocator === 'priority' ? '' : `${title} `
  const rankings = new Map(rankFrameworks(m).map(({ framework, figure }) => [framework, figure]))
  return Object.keys(m.frameworks).flatMap((name) => {
    const figure = rankings.get(name)
    return figure === undefined ? [] : { subject: name, believed: noun + formatSortKey(figure) }
  })
}

function describeNextOffer(m: MesosMasterState): string {
  const next = previewNextOffer(m)
  if (next !== undefined) return next.framework
  const awaited = frameworksYetToRegister(m)
  if (awaited.length > 0) return `nobody yet: waiting for ${formatTruncatedNameList(awaited)} to register`
  if (frameworksWantingOffers(m).length === 0) return 'nobody: no framework asks for offers'
  if (hasOfferableResources(m)) return 'nobody: the free resources are declined or reserved'
  return `nobody: no ${m.offers.length > 0 ? 'other ' : ''}resources are free`
}

function listOffers(m: MesosMasterState): MesosBelief[] {
  // The other scheduler architectures have no allocation module.
  if (m.scheduler !== undefined) return []
  const holders = distinctItems(m.offers.map(({ framework }) => framework))
  return [
    { subject: 'Open', believed: formatTruncatedNameList(holders) || 'nobody' },
    { subject: 'Next', believed: describeNextOffer(m) },
  ]
}

/** A network partition can hide a successor from a leader. */
const describeOwnRole = (self: string): MesosBelief => ({
  subject: self,
  believed: 'the leader',
  findTruth: (frame) =>
    mesosLeaderOf(frame) === self ? undefined : `${formatMesosMaster(mesosLeaderOf(frame))} has taken over`,
  findCorrection: () => 'a heartbeat from the new leader',
})

export function listLeaderBeliefs(m: MesosMasterState, self: string): BeliefTable<MesosBelief>[] {
  const listMembers = <Entry extends { readonly state: string }>(entries: Record<string, Entry>): Member<Entry>[] =>
    Object.entries(entries).flatMap(([name, entry]) => (entry.state === 'removed' ? [] : { m, self, name, entry }))
  const agents = listMembers(m.agents)
  const nodes = [
    ...agents.map(describeAgent),
    ...listMembers(m.frameworks).map(describeFramework),
    ...(m.masters.length > 1 ? [describeOwnRole(self)] : []),
  ]
  const free = agents.filter(({ entry }) => entry.state === 'active').map(describeFreeResources)
  return [
    { titles: ['Node', 'State', 'Silent for'], rows: nodes },
    { titles: ['Node', 'Resources'], rows: [...listShares(m), ...free] },
    { titles: ['Offer', 'Goes to'], rows: listOffers(m) },
  ]
}
