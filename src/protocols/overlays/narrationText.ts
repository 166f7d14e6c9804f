import { keyInSentence, nodeInSentence, type Sentence, type SentenceSegment, say } from '../../engine/kernel/role.ts'
import type { DhtId } from '../dht/identifiers.ts'
import type { OverlayContext } from './messages.ts'
import type { OverlayKeyOperation } from './peer.ts'

/** Returns "Node 4" for the node that runs the handler, as the subject of a sentence. */
export const currentNodeInSentence = (ctx: OverlayContext): Sentence => say`Node ${nodeInSentence(ctx.self)}`

/** Returns "node 4", "nodes 4 and 8" or "nodes 4, 8 and 12". For more than three nodes, returns only their count. */
export function overlayNodesInSentence(ids: readonly DhtId[]): Sentence {
  if (ids.length === 0) return ['no nodes']
  if (ids.length > 3) return [`${ids.length} nodes`]
  const list = ids.flatMap((id, i) =>
    i === 0 ? [nodeInSentence(id)] : [i + 1 < ids.length ? ', ' : ' and ', nodeInSentence(id)],
  )
  return [ids.length === 1 ? 'node ' : 'nodes ', ...list]
}

/** Formats a list of nodes as plain text, for the value next to a line of the listing. */
export const formatShortNodeList = (ids: readonly DhtId[]): string =>
  ids.length > 3 ? `${ids.length} nodes` : ids.join(', ') || 'none'

/** Returns how a sentence names the target of an operation: "key 14", or "ID 14" for a join or a bucket refresh. */
export const targetKeyOrIdInSentence = (task: OverlayKeyOperation): SentenceSegment =>
  task.do === 'join' || task.do === 'refresh' ? `ID ${task.key}` : keyInSentence(task.key)

export const describeNoReply = (of: DhtId, ctx: OverlayContext): Sentence =>
  say`${currentNodeInSentence(ctx)} gets no reply from node ${nodeInSentence(of)}`

export function explainLateReply(from: DhtId, line: string, ctx: OverlayContext): void {
  ctx.announce?.({
    line,
    says: say`${currentNodeInSentence(ctx)} ignores the reply from node ${nodeInSentence(from)}, because the reply is no longer needed`,
    routine: true,
  })
}

export const overlayKeysInSentence = (ids: readonly DhtId[]): SentenceSegment =>
  ids.length === 1 ? keyInSentence(ids[0] as DhtId) : `${ids.length} keys`

/**
 * Returns a context that discards narration. Use it for work whose details would make the step's text too long; the
 * caller then describes that work itself.
 */
export function contextWithoutNarration(ctx: OverlayContext): OverlayContext {
  return {
    self: ctx.self,
    send: (to, message) => ctx.send(to, message),
    setTimer: (timer, delay_us, kind) => ctx.setTimer(timer, delay_us, kind),
    replaceTimer: (timer, delay_us) => ctx.replaceTimer(timer, delay_us),
    cancelTimer: (timer) => ctx.cancelTimer(timer),
    choose: (count) => ctx.choose(count),
    begin: (description) => ctx.begin(description),
    reply: (operation, result) => ctx.reply(operation, result),
    stop: () => ctx.stop(),
  }
}
