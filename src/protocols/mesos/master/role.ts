import { copyRoleQuota, type RoleQuota } from '../allocator/quota.ts'
import { type MesosHandlerContext, type MesosRole, reportIgnoredMessage } from '../facts.ts'
import type { MesosMutationFlags } from '../mutations.ts'
import { RESOURCE_KINDS, type Resources, resourceAmount, sumResources } from '../resources.ts'
import { onGlobalSchedulerDecided, onTasksSentToGlobalScheduler } from '../schedulers/global.ts'
import { isWithinMesosRole, type MesosMasterState } from '../state.ts'
import { detectClusterFailures, onAgentReport, onStatusUpdateAtMaster, registerAgent, removeAgent } from './agents.ts'
import {
  allocateOrExplainNoOffer,
  onOfferFilterExpired,
  onResourcesOrDemandChanged,
  rescindOffer,
  runPeriodicAllocation,
} from './allocation.ts'
import { isFrameworkRemoved } from './allocationState.ts'
import {
  onFrameworkHeartbeatReply,
  onMessageFromRemovedFramework,
  registerFramework,
  removeFramework,
} from './frameworks.ts'
import {
  onHeartbeatFromLeadingMaster,
  onLeaderHeartbeatTimer,
  startAsInitialLeader,
  startOrRecoverMaster,
} from './leadership.ts'
import { onRegistrationTimeout } from './registrationWait.ts'
import { onOfferAccepted, onOfferDeclined, onOfferTimeout, onSuppressOrRevive } from './replies.ts'

/**
 * Creates the role of the Mesos master. It tracks all allocations and offers each free resource to one framework at a
 * time (CS162 slides 58 and 60; Hindman et al., NSDI 2011, section 3). The frameworks decide which task runs on which
 * agent.
 */
export const createMesosMasterRole = (flags: MesosMutationFlags): MesosRole<MesosMasterState> => ({
  onCommand(m, command, ctx) {
    switch (command.do) {
      case 'start':
        return m.leading ? startAsInitialLeader(m, ctx) : startOrRecoverMaster(m, ctx)
      case 'allocate':
        return allocateOrExplainNoOffer(m, ctx, true)
      case 'setWeight':
        return setWeight(m, command.role, command.weight, ctx)
      case 'setQuota':
        return setQuota(m, command.role, command.quota, ctx)
      case 'removeAgent':
        return removeAgent(m, command.agent, ctx)
      case 'removeFramework':
        return removeFramework(m, command.framework, 'operator', ctx)
    }
  },

  onMessage(m, message, from, ctx) {
    const sender = String(from)
    if (message.kind === 'registry') return onHeartbeatFromLeadingMaster(m, sender, message, ctx)
    if (!m.leading) return reportIgnoredMessage(sender, 'standby', ctx)
    if (isFrameworkRemoved(m, sender)) return onMessageFromRemovedFramework(m, sender, message, ctx)
    switch (message.kind) {
      case 'registerAgent':
        return registerAgent(m, sender, message, flags, ctx)
      case 'report':
        return onAgentReport(m, sender, message, flags, ctx)
      case 'statusUpdate':
        return onStatusUpdateAtMaster(m, sender, message.session ?? 0, message.update, flags, ctx)
      case 'acknowledge':
        ctx.send(message.agent, message)
        return ctx.note?.({
          kind: 'acknowledgmentForwarded',
          agent: message.agent,
          framework: message.update.framework,
        })
      case 'registerFramework':
        return registerFramework(m, sender, message, ctx)
      case 'accept':
        return onOfferAccepted(m, sender, message, flags, ctx)
      case 'decline':
        return onOfferDeclined(m, sender, message, flags, ctx)
      case 'suppress':
      case 'revive':
        return onSuppressOrRevive(m, sender, message, ctx)
      case 'alive':
        return onFrameworkHeartbeatReply(m, sender, message, ctx)
      case 'handOver':
        if (m.scheduler?.kind === 'global') onTasksSentToGlobalScheduler(m, m.scheduler, sender, message.tasks, ctx)
    }
  },

  onTimer(m, timer, ctx) {
    if (timer.kind === 'session') return onLeaderHeartbeatTimer(m, ctx)
    if (!m.leading || ('epoch' in timer && timer.epoch !== m.epoch)) return ctx.note?.({ kind: 'oldTimerIgnored' })
    switch (timer.kind) {
      case 'allocate':
        return runPeriodicAllocation(m, ctx)
      case 'allocateNow':
        return allocateOrExplainNoOffer(m, ctx)
      case 'registrationTimeout':
        onRegistrationTimeout(m, ctx)
        return allocateOrExplainNoOffer(m, ctx)
      case 'decided':
        if (m.scheduler?.kind === 'global') onGlobalSchedulerDecided(m, m.scheduler, timer.tasks, ctx)
        return
      case 'watch':
        return detectClusterFailures(m, ctx)
      case 'failoverEnds':
        return removeFramework(m, timer.framework, 'failoverTimeout', ctx)
      case 'offerTimeout':
        return flags.rescindsOffers ? onOfferTimeout(m, timer.offer, ctx) : undefined
      case 'filterEnds':
        return flags.endsFilters ? onOfferFilterExpired(m, timer.framework, timer.filter, ctx) : undefined
    }
  },

  /**
   * After a crash, a master has only its registry (the stored list of agents and frameworks). If it is the only master,
   * it becomes the leader again. Otherwise it becomes a standby, because another master may have taken over.
   */
  onRecover: startOrRecoverMaster,
})

function setWeight(m: MesosMasterState, role: string, weight: number, ctx: MesosHandlerContext): void {
  m.registry.weights[role] = weight
  ctx.note?.({ kind: 'weightSet', role, weight })
  onResourcesOrDemandChanged(m, ctx)
}

/**
 * Sets a role's quota for future allocations (Apache Mesos docs, "Quota"). A quota never stops running tasks, so it is
 * rejected if the role's tasks already use more than its limit. Open offers that would exceed the limit are withdrawn.
 */
function setQuota(m: MesosMasterState, role: string, quota: RoleQuota, ctx: MesosHandlerContext): void {
  const members = Object.entries(m.frameworks).filter(([, { group }]) => isWithinMesosRole(group, role))
  const exceedsLimit = (held: Resources) =>
    RESOURCE_KINDS.some((kind) => resourceAmount(held, kind) > (quota.limit[kind] ?? Number.POSITIVE_INFINITY))
  const held = sumResources(members.map(([, { allocated }]) => allocated))
  if (exceedsLimit(held)) return ctx.note?.({ kind: 'quotaRejected', role, held })
  m.registry.quotas[role] = copyRoleQuota(quota)
  ctx.note?.({ kind: 'quotaSet', role, quota })
  for (const offer of m.offers.filter((offer) => members.some(([name]) => name === offer.framework)))
    if (exceedsLimit(sumResources(members.flatMap(([, { allocated, offered }]) => [allocated, offered]))))
      rescindOffer(m, offer, ctx)
  onResourcesOrDemandChanged(m, ctx)
}
