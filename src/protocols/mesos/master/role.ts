import { changeSegment, nodeSegment, type Role, say } from '../../../engine/kernel/role.ts'
import type { Quota } from '../allocator/quota.ts'
import type { Lines } from '../bends.ts'
import type { MesosCommand, MesosContext, MesosMessage, MesosTimer } from '../messages.ts'
import { amountOf, KINDS, kindWords, type Resources, sum, words } from '../resources.ts'
import { decided, handedOver } from '../schedulers/global.ts'
import type { MasterState } from '../state.ts'
import { theMaster } from '../subjects.ts'
import { registerAgent, removeAgent, reported, statusUpdate, watch } from './agents.ts'
import { allocateNow, allocateRegularly, filterEnds, rescind, somethingChanged } from './allocation.ts'
import { accept, decline, offerTimesOut, revived, suppressed } from './answers.ts'
import { isRemoved } from './book.ts'
import { failoverEnds, isAlive, registerFramework, removeFramework, turnFrameworkAway } from './frameworks.ts'
import { begin, beginAsLeader, hearLeader, session } from './leadership.ts'

/**
 * Creates the role of the Mesos master. It tracks all allocations and offers each free resource to one framework at a
 * time (CS162 slides 58 and 60; Hindman et al., NSDI 2011, section 3). The frameworks decide which task runs on which
 * agent.
 */
export const masterRole = (lines: Lines): Role<MasterState, MesosMessage, MesosTimer, MesosCommand> => ({
  onCommand(m, command, ctx) {
    switch (command.do) {
      case 'start':
        return m.leading ? beginAsLeader(m, ctx) : begin(m, ctx)
      case 'allocate':
        return allocateNow(m, ctx, true)
      case 'setWeight':
        return setWeight(m, command.role, command.weight, ctx)
      case 'setQuota':
        return setQuota(m, command.role, command.quota, ctx)
      case 'removeAgent':
        return removeAgent(m, command.agent, ctx)
      case 'removeFramework':
        return removeFramework(m, command.framework, say`at the operator’s request`, ctx)
    }
  },

  onMessage(m, message, from, ctx) {
    const sender = String(from)
    if (message.kind === 'registry') return hearLeader(m, sender, message, ctx)
    if (!m.leading) {
      ctx.announce?.({
        says: say`${theMaster(ctx.self)} ignores the message, because it is only a standby`,
        routine: true,
      })
      return
    }
    if (isRemoved(m, sender)) return turnFrameworkAway(m, sender, message, ctx)
    switch (message.kind) {
      case 'registerAgent':
        return registerAgent(m, sender, message, lines, ctx)
      case 'report':
        return reported(m, sender, message, lines, ctx)
      case 'statusUpdate':
        return statusUpdate(m, sender, message.session ?? 0, message.update, lines, ctx)
      case 'acknowledge':
        ctx.send(message.agent, message)
        ctx.announce?.({
          line: 'status.forward',
          says: say`${theMaster(ctx.self)} forwards ${nodeSegment(message.update.framework)}’s acknowledgment to agent ${nodeSegment(message.agent)}`,
          routine: true,
        })
        return
      case 'registerFramework':
        return registerFramework(m, sender, message, ctx)
      case 'accept':
        return accept(m, sender, message, lines, ctx)
      case 'decline':
        return decline(m, sender, message, lines, ctx)
      case 'suppress':
        return suppressed(m, sender, message.wishes, ctx)
      case 'revive':
        return revived(m, sender, message.wishes, ctx)
      case 'alive':
        return isAlive(m, sender, message, ctx)
      case 'handOver':
        if (m.scheduler?.kind === 'global') handedOver(m, m.scheduler, sender, message.tasks, ctx)
    }
  },

  onTimer(m, timer, ctx) {
    if (timer.kind === 'session') return session(m, ctx)
    if (!m.leading || ('epoch' in timer && timer.epoch !== m.epoch)) {
      ctx.announce?.({
        says: say`${theMaster(ctx.self)} ignores a timer left over from its earlier time as the leader`,
        routine: true,
      })
      return
    }
    switch (timer.kind) {
      case 'allocate':
        return allocateRegularly(m, ctx)
      case 'allocateNow':
        return allocateNow(m, ctx)
      case 'decided':
        if (m.scheduler?.kind === 'global') decided(m, m.scheduler, timer.tasks, ctx)
        return
      case 'watch':
        return watch(m, ctx)
      case 'failoverEnds':
        return failoverEnds(m, timer.framework, ctx)
      case 'offerTimeout':
        return lines.rescindsOffers ? offerTimesOut(m, timer.offer, ctx) : undefined
      case 'filterEnds':
        return lines.endsFilters ? filterEnds(m, timer.framework, timer.filter, ctx) : undefined
    }
  },

  /**
   * A single master becomes the leader again, with only its registry. One of several masters becomes a standby, because
   * another master may have taken over.
   */
  onRecover: begin,
})

function setWeight(m: MasterState, role: string, weight: number, ctx: MesosContext): void {
  m.registry.weights[role] = weight
  ctx.explain?.({
    says: say`${theMaster(ctx.self)} gives role ${role} ${changeSegment(`a weight of ${weight}`)}, starting with the next allocation round`,
  })
  somethingChanged(m, ctx)
}

/**
 * Takes effect at the next allocation. Tasks that run keep what they have: a limit below that is refused, and offers that
 * would lead beyond it are taken back (Apache Mesos docs, "Quota").
 */
function setQuota(m: MasterState, role: string, quota: Quota, ctx: MesosContext): void {
  const members = Object.entries(m.frameworks).filter(([, { group }]) => `${group}/`.startsWith(`${role}/`))
  const isBeyond = (held: Resources) =>
    KINDS.some((kind) => amountOf(held, kind) > (quota.limit[kind] ?? Number.POSITIVE_INFINITY))
  const held = sum(members.map(([, { allocated }]) => allocated))
  if (isBeyond(held)) {
    ctx.explain?.({
      says: say`${theMaster(ctx.self)} ${changeSegment('rejects the quota')}, because role ${role} already holds ${words(held)}, which exceeds the limit`,
    })
    return
  }
  m.registry.quotas[role] = { guarantee: { ...quota.guarantee }, limit: { ...quota.limit } }
  ctx.explain?.({
    says: say`${theMaster(ctx.self)} gives role ${role} ${changeSegment(quotaWords(quota))} for future allocations`,
  })
  for (const offer of m.offers.filter((one) => members.some(([name]) => name === one.framework)))
    if (isBeyond(sum(members.flatMap(([, { allocated, offered }]) => [allocated, offered])))) rescind(m, offer, ctx)
  somethingChanged(m, ctx)
}

function quotaWords({ guarantee, limit }: Quota): string {
  const kept = partialWords(guarantee)
  const most = partialWords(limit)
  return [kept === '' ? 'no guarantee' : `a guarantee of ${kept}`, ...(most === '' ? [] : [`a limit of ${most}`])].join(
    ' and ',
  )
}

function partialWords(some: Partial<Resources>): string {
  return KINDS.flatMap((kind) => (some[kind] === undefined ? [] : [kindWords(kind, some[kind])])).join(', ')
}
