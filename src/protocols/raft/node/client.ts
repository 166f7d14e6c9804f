import { millisecondsToMicroseconds } from '../../../engine/kernel/time.ts'
import type { RaftContext, RaftServerOrClientRole } from '../facts.ts'
import type { RaftClientState, RaftRequestOutcome, RaftSettings } from '../state.ts'

/**
 * A client gives up a request after this many attempts. That is enough to try every server of the largest cluster
 * twice.
 */
const MAX_TRIES = 18

/**
 * A client has one request in progress at a time. It resends the request with the same sequence number until a leader
 * replies (§8).
 */
export function createRaftClientRole({ servers, retry_ms }: RaftSettings): RaftServerOrClientRole<RaftClientState> {
  function resetTimer(c: RaftClientState, ctx: RaftContext): void {
    if (c.timer !== null) ctx.cancelTimer(c.timer)
    c.timer =
      c.isHeld || c.requests.length === 0
        ? null
        : ctx.setTimer({ kind: 'retry' }, millisecondsToMicroseconds(retry_ms), 'foreground')
  }

  function send(c: RaftClientState, server: string, ctx: RaftContext): void {
    const { asked } = c.requests[0] as RaftClientState['requests'][number]
    if (c.tries++ === MAX_TRIES) {
      ctx.note?.({ kind: 'requestAbandoned', asked })
      return finish(c, { status: 'unknown', value: null }, ctx)
    }
    c.server = server
    ctx.send(server, { kind: 'request', seq: c.seq, asked })
    resetTimer(c, ctx)
    ctx.note?.({ kind: 'requestSent', asked, server, seq: c.seq, isRetry: c.tries > 1 })
  }

  function begin(c: RaftClientState, ctx: RaftContext): void {
    const [request] = c.requests
    if (request === undefined) return resetTimer(c, ctx)
    c.seq++
    c.tries = 0
    send(c, request.via ?? c.server, ctx)
  }

  function finish(c: RaftClientState, outcome: RaftRequestOutcome, ctx: RaftContext): void {
    ctx.reply(c.requests.shift()?.operation as number, outcome)
    begin(c, ctx)
  }

  return {
    onCommand(c, command, ctx) {
      if (command.do !== 'request') {
        c.isHeld = command.do === 'hold'
        resetTimer(c, ctx)
        return ctx.note?.({ kind: 'retryTimerSwitched', isHeld: c.isHeld })
      }
      const asked = Object.freeze({ ...command.asked })
      c.requests.push({ operation: ctx.begin(asked), asked, via: command.via })
      if (c.requests.length > 1) return ctx.note?.({ kind: 'requestQueued', asked, awaitedSeq: c.seq })
      ctx.note?.({ kind: 'requestStarted', seq: c.seq + 1 })
      begin(c, ctx)
    },
    onMessage(c, message, from: string, ctx) {
      const asked = c.requests[0]?.asked
      const isAwaited = asked !== undefined && 'seq' in message && message.seq === c.seq
      if (isAwaited && message.kind === 'reply') {
        c.server = from
        ctx.note?.({ kind: 'replyReceived', from, asked, value: message.value })
        finish(c, { status: 'ok', value: message.value }, ctx)
      } else if (isAwaited && message.kind === 'redirect' && from === c.server) {
        const { leaderId } = message
        ctx.note?.({ kind: 'redirectReceived', from, leaderId })
        if (leaderId !== null) send(c, leaderId, ctx)
      } else ctx.note?.({ kind: 'replyIgnored' })
    },
    onTimer(c, _retry, ctx) {
      c.timer = null
      ctx.note?.({ kind: 'requestTimedOut', after_ms: retry_ms })
      send(c, servers[(servers.indexOf(c.server) + 1) % servers.length] as string, ctx)
    },
    onRecover(c, ctx) {
      c.timer = null
      resetTimer(c, ctx)
    },
  }
}
