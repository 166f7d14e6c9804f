import type { Milestone } from '../../../engine/kernel/milestone.ts'
import {
  changedValueInSentence,
  errorInSentence,
  messageInSentence,
  nodeInSentence,
  say,
} from '../../../engine/kernel/role.ts'
import { fromMilliseconds } from '../../../engine/kernel/time.ts'
import { formatRaftRequest } from '../labels.ts'
import { raftMilestones } from '../milestones.ts'
import type {
  RaftClientRequest,
  RaftClientState,
  RaftContext,
  RaftNodeRole,
  RaftRequestOutcome,
  RaftSettings,
} from '../state.ts'

/** Enough to try every server of the largest cluster twice. */
const MAX_TRIES = 18

function replyMilestone(asked: RaftClientRequest, value: string | null): Milestone {
  if (asked.do === 'get') return raftMilestones.getOk(asked.key, value)
  return asked.do === 'put'
    ? raftMilestones.putOk(asked.key, asked.value)
    : raftMilestones.changeOk(asked.members.length)
}

/**
 * A client has one request in progress at a time. It resends the request with the same sequence number until a leader
 * replies (§8).
 */
export function raftClientRole({ servers, retry_ms }: RaftSettings): RaftNodeRole<RaftClientState> {
  function resetTimer(c: RaftClientState, ctx: RaftContext): void {
    if (c.timer !== null) ctx.cancelTimer(c.timer)
    c.timer =
      c.isHeld || c.requests.length === 0
        ? null
        : ctx.setTimer({ kind: 'retry' }, fromMilliseconds(retry_ms), 'foreground')
  }

  function send(c: RaftClientState, server: string, ctx: RaftContext): void {
    const { asked } = c.requests[0] as RaftClientState['requests'][number]
    if (c.tries++ === MAX_TRIES) {
      ctx.announce?.({
        sends: say`${errorInSentence('gives up')} and cannot know whether ${formatRaftRequest(asked)} took effect`,
        milestone: raftMilestones.abandonRequest(String(ctx.self)),
      })
      return finish(c, { status: 'unknown', value: null }, ctx)
    }
    c.server = server
    ctx.send(server, { kind: 'request', seq: c.seq, asked })
    resetTimer(c, ctx)
    ctx.explain?.({
      sends: say`${c.tries > 1 ? 'resends' : 'sends'} ${messageInSentence(formatRaftRequest(asked))} to server ${nodeInSentence(server)} with sequence number ${c.seq}`,
    })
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
        return ctx.announce?.({
          routine: true,
          says: c.isHeld
            ? say`Client ${nodeInSentence(ctx.self)} stops its retry timer`
            : say`Client ${nodeInSentence(ctx.self)} restarts its retry timer`,
        })
      }
      const asked = Object.freeze({ ...command.asked })
      c.requests.push({ operation: ctx.begin(asked), asked, via: command.via })
      if (c.requests.length > 1)
        return ctx.explain?.({
          says: say`Client ${nodeInSentence(ctx.self)} queues ${formatRaftRequest(asked)}, because it is still waiting for the reply to request ${c.seq}`,
        })
      ctx.explain?.({
        line: 'client.send',
        value: String(c.seq + 1),
        says: say`Client ${nodeInSentence(ctx.self)} starts a new request`,
      })
      begin(c, ctx)
    },
    onMessage(c, message, from, ctx) {
      const asked = c.requests[0]?.asked
      const isAwaited = asked !== undefined && 'seq' in message && message.seq === c.seq
      if (isAwaited && message.kind === 'reply') {
        const description =
          asked.do === 'get'
            ? `${formatRaftRequest(asked)} returned ${message.value ?? 'NIL'}`
            : `${formatRaftRequest(asked)} succeeded`
        c.server = from as string
        ctx.announce?.({
          line: 'client.done',
          says: say`Client ${nodeInSentence(ctx.self)} receives the reply from server ${nodeInSentence(from)}: ${changedValueInSentence(description)}`,
          milestone: replyMilestone(asked, message.value),
        })
        finish(c, { status: 'ok', value: message.value }, ctx)
      } else if (isAwaited && message.kind === 'redirect' && from === c.server) {
        const { leaderId } = message
        ctx.explain?.({
          line: 'client.redirect',
          says:
            leaderId === null
              ? say`Client ${nodeInSentence(ctx.self)} waits and will retry, because server ${nodeInSentence(from)} knows of no leader`
              : say`Client ${nodeInSentence(ctx.self)} is redirected to server ${nodeInSentence(leaderId)}`,
        })
        if (leaderId !== null) send(c, leaderId, ctx)
      } else
        ctx.explain?.({
          says: say`Client ${nodeInSentence(ctx.self)} ignores this reply, because it is no longer waiting for the result of that request`,
        })
    },
    onTimer(c, _retry, ctx) {
      c.timer = null
      ctx.explain?.({
        line: 'client.retry',
        says: say`Client ${nodeInSentence(ctx.self)} times out after ${retry_ms} ms without a result`,
      })
      send(c, servers[(servers.indexOf(c.server) + 1) % servers.length] as string, ctx)
    },
    onRecover(c, ctx) {
      c.timer = null
      resetTimer(c, ctx)
    },
  }
}
