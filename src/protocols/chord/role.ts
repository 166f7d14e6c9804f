import { callSegment, nodeSegment, type Role, say } from '../../engine/kernel/role.ts'
import type { Id } from '../dht/identifiers.ts'
import { endWait, idOf, waitingFor } from '../dht/requests.ts'
import { correctedMaintenance } from './corrected.ts'
import { fingerFixing } from './fingers.ts'
import { lookups } from './lookup.ts'
import { maintenance } from './maintenance.ts'
import { membership } from './membership.ts'
import {
  type ChordCommand,
  type ChordMessage,
  type ChordState,
  type ChordTimer,
  label,
  type Waiting,
} from './messages.ts'
import { periodicMaintenance } from './periodic.ts'
import { type ChordContext, forgetRequests, isWaitingFor, kindOfWait, waitLonger } from './requests.ts'
import type { ChordSettings } from './settings.ts'
import { dropHanded, keepCopies, receiveKeys, releaseCopies } from './storage.ts'

export type ChordRole = Role<ChordState, ChordMessage, ChordTimer, ChordCommand>

/** A node waits at least this many timeouts for a deferred reply. */
const PATIENCE = 10

/**
 * Assembles a Chord node from the parts of the protocol that the settings select. The default is the node of CS162
 * slides 13 to 28: successor pointers, join, stabilize and notify. That version has no timeouts, so a lost message is
 * not retried until the next stabilize.
 */
export function chordNode(settings: ChordSettings): ChordRole {
  const plain = maintenance(settings)
  const corrected = settings.variant === 'corrected' ? correctedMaintenance(plain, settings, resumeJoin) : undefined
  const rules = corrected ?? plain
  const members = membership(settings, corrected)
  const lookup = lookups(settings, {
    welcome: members.welcome,
    fingerFound: (n, query, id, ctx) => fingers.found(n, query, id, ctx),
  })
  const fingers = fingerFixing(settings, lookup.start)
  const periodic = periodicMaintenance(settings)

  function resumeJoin(n: ChordState, joining: Id, ctx: ChordContext): void {
    lookup.start(n, { do: 'join', key: joining, origin: joining, operation: 0, path: [] }, ctx)
  }

  /** A node that has not joined a ring ignores requests, so other nodes treat it as dead. */
  const isOutside = (n: ChordState) => settings.waits && n.successor === null

  /** Acknowledges a key transfer, unless this node is leaving too. Returns whether the node accepts the keys. */
  function takes(n: ChordState, { request }: { readonly request?: number }, from: Id, ctx: ChordContext): boolean {
    if (request === undefined) return true
    const leaves = isWaitingFor(n, ['leave'])
    if (leaves)
      ctx.explain?.({
        says: say`Node ${nodeSegment(idOf(ctx))} does not accept the keys, because it is leaving the ring too`,
      })
    else ctx.send(from, { kind: 'ack', request })
    return !leaves
  }

  /** Completes a key transfer or a departure once the keys are acknowledged. */
  function accepted(n: ChordState, waiting: Waiting | undefined, ctx: ChordContext): void {
    if (waiting?.for === 'handOver') dropHanded(n, waiting.keys)
    if (waiting?.for === 'leave') members.departAfter(n, waiting.keys, ctx)
  }

  function requestTimedOut(n: ChordState, request: number, ctx: ChordContext): void {
    const waiting = endWait(n, request, ctx)
    if (waiting?.for === 'hop') lookup.hopTimedOut(n, waiting, ctx)
    else if (waiting?.for === 'leave') members.leavesInVain(n, waiting.to, ctx)
    else if (waiting?.for === 'takeOver') members.joinFails(waiting.to, ctx)
    else if (waiting !== undefined) rules.timedOut(n, waiting, ctx)
  }

  /** Extends the timeout of a request whose receiver is alive but will reply later. */
  function promised(n: ChordState, request: number | undefined, from: Id, ctx: ChordContext): void {
    const waiting = waitingFor(n, request)
    if (waiting === undefined) return lookup.late(from, ctx)
    ctx.cancelTimer(waiting.timer)
    // Randomize the delay, so that nodes that wait for each other in a cycle do not all give up at once.
    const delay_us = settings.timeout_us * (PATIENCE + ctx.choose(PATIENCE))
    const kind = kindOfWait(waiting, settings)
    const timer = ctx.setTimer({ kind: 'patience', request: request as number }, delay_us, kind)
    waitLonger(n, waiting, timer)
    ctx.announce?.({
      says: say`Node ${nodeSegment(ctx.self)} extends its timeout, because node ${nodeSegment(from)} has asked it to wait`,
      routine: true,
    })
  }

  /**
   * Handles a received successor list. A joining node adopts it and stabilizes immediately; otherwise it is part of
   * maintenance.
   */
  function listTold(
    n: ChordState,
    message: Extract<ChordMessage, { kind: 'successors' }>,
    from: Id,
    ctx: ChordContext,
  ): void {
    const waiting = waitingFor(n, message.request)
    if (waiting?.for !== 'takeOver') return rules.successorsTold(n, message, from, ctx)
    endWait(n, message.request, ctx)
    members.takeOver(n, from, message.successors, ctx)
    rules.stabilize(n, ctx)
    periodic.start(n, ctx)
  }

  function outOfPatience(n: ChordState, request: number, ctx: ChordContext): void {
    const waiting = endWait(n, request, ctx)
    if (waiting !== undefined) corrected?.abandon(n, waiting, ctx)
  }

  function run(n: ChordState, what: 'stabilize' | 'fixFingers' | 'checkPredecessor', ctx: ChordContext): void {
    if (what === 'fixFingers') return fingers.fixNext(n, ctx)
    rules[what](n, ctx)
    // The paper's stabilize does not copy the successor list, so run Zave's reconcile together with it.
    if (what === 'stabilize' && settings.variant === 'paper') rules.reconcile(n, ctx)
  }

  return {
    onCommand(n, command, ctx) {
      switch (command.do) {
        case 'create':
          members.create(n, ctx)
          return periodic.start(n, ctx)
        case 'join':
          return members.join(n, command.via, ctx)
        case 'stabilize':
        case 'reconcile':
        case 'update':
        case 'checkPredecessor':
          return rules[command.do](n, ctx)
        case 'fixFingers':
          return fingers.fixAll(n, ctx)
        case 'start':
          return periodic.start(n, ctx)
        case 'leave':
          return members.leave(n, ctx)
        default:
          return lookup.ask(n, command, ctx)
      }
    },

    onMessage(n, message, sender, ctx) {
      const from = sender as Id
      switch (message.kind) {
        case 'query':
          return isOutside(n) ? isDeaf(message, ctx) : lookup.arrives(n, message, from, ctx)
        case 'answer':
          return lookup.answered(n, message, ctx)
        case 'join':
          return members.find(n, message.node, ctx)
        case 'joined':
          if (members.joined(n, message, ctx)) periodic.start(n, ctx)
          return
        case 'askPredecessor':
          return isOutside(n) ? isDeaf(message, ctx) : rules.tellPredecessor(n, from, message.request, ctx)
        case 'predecessor':
          return rules.predecessorTold(n, message, from, ctx)
        case 'notify':
          return rules.notify(n, message.node, ctx)
        case 'askSuccessors':
          return isOutside(n) ? isDeaf(message, ctx) : rules.tellSuccessors(n, from, message.request, ctx)
        case 'successors':
          return listTold(n, message, from, ctx)
        case 'ping':
          return isOutside(n) ? isDeaf(message, ctx) : rules.pong(from, message.request, ctx)
        case 'ack':
          return accepted(n, lookup.accepted(n, message, from, ctx), ctx)
        case 'wait':
          return promised(n, message.request, from, ctx)
        case 'ask':
          return isOutside(n) ? isDeaf(message, ctx) : lookup.tellNext(n, message, from, ctx)
        case 'next':
          return lookup.toldNext(n, message, from, ctx)
        case 'failed':
          return lookup.failed(n, message, from, ctx)
        case 'transfer':
          if (!takes(n, message, from, ctx)) return
          return receiveKeys(n, message.keys, from, settings, ctx)
        case 'replicate':
          return keepCopies(n, message.keys, from, ctx)
        case 'release':
          return releaseCopies(n, message.keys, from, ctx)
        case 'leaving':
          if (!takes(n, message, from, ctx)) return
          return members.neighbourLeaves(n, message, ctx)
      }
    },

    onTimer(n, timer, ctx) {
      switch (timer.kind) {
        case 'timeout':
          return requestTimedOut(n, timer.request, ctx)
        case 'patience':
          return outOfPatience(n, timer.request, ctx)
        case 'unanswered':
          return lookup.unanswered(n, timer.operation, ctx)
        default:
          periodic.again(timer.kind, ctx)
          if (n.successor !== null) run(n, timer.kind, ctx)
      }
    },

    onRecover(n, ctx) {
      forgetRequests(n)
      if (n.periodic) n.periodic = false
      periodic.start(n, ctx)
    },
  }

  function isDeaf(message: ChordMessage, ctx: ChordContext): void {
    const what = callSegment(label(message))
    ctx.explain?.({ says: say`Node ${nodeSegment(idOf(ctx))} ignores ${what}, because it has not joined a ring` })
  }
}
