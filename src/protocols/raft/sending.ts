import { callSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import { configurationOf, entriesBetween, termAt, votersOf } from './log.ts'
import type { RaftMessage, Turn } from './state.ts'
import { resetTimer } from './terms.ts'
import { label } from './words.ts'

/**
 * Returns the servers that a leader replicates to: the voters, the servers whose removal is not committed yet, and the
 * servers that are about to join.
 */
function followersOf({ s, self, settings: { servers } }: Turn): string[] {
  const latest = configurationOf(s, servers)
  const leaving = latest.index > s.commitIndex ? votersOf(configurationOf(s, servers, s.commitIndex)) : []
  const wanted = [...votersOf(latest), ...leaving, ...(s.goal?.members ?? [])]
  return servers.filter((name) => name !== self && wanted.includes(name))
}

function sendEntries(
  { s, ctx, settings }: Turn,
  follower: string,
  isBeat = false,
  most = s.isHeld ? 1 : settings.batch,
): RaftMessage {
  const prevLogIndex = (s.nextIndex[follower] as number) - 1
  const head = { term: s.currentTerm, isBeat, round: s.round }
  const message: RaftMessage =
    prevLogIndex < s.snapshot.lastIncludedIndex
      ? { kind: 'installSnapshot', ...head, snapshot: s.snapshot }
      : {
          kind: 'appendEntries',
          ...head,
          prevLogIndex,
          prevLogTerm: termAt(s, prevLogIndex) ?? 0,
          entries: entriesBetween(s, prevLogIndex, prevLogIndex + most),
          leaderCommit: s.commitIndex,
        }
  ctx.send(follower, message)
  return message
}

const withArticle = (name: string) => say`${name === 'heartbeat' ? 'a ' : ''}${callSegment(name)}`

/** Sends a follower the entries from its `nextIndex`, or the snapshot if those entries were discarded. */
export function replicate(turn: Turn, follower: string, most?: number): RaftMessage {
  const message = sendEntries(turn, follower, false, most)
  turn.ctx.explain?.({ sends: say`sends ${withArticle(label(message))} to ${nodeSegment(follower)}` })
  return message
}

export function broadcast(turn: Turn, line: string): void {
  if (turn.s.isHeld) return
  const sent = followersOf(turn).map((name) => sendEntries(turn, name))
  if (turn.ctx.explain === undefined || sent.length === 0) return
  const [words, ...others] = new Set(sent.map(label))
  turn.ctx.explain({
    line,
    sends:
      others.length === 0
        ? say`sends ${withArticle(words as string)} to its followers`
        : say`sends AppendEntries to its followers`,
  })
}

export function onHeartbeat(turn: Turn): void {
  for (const name of followersOf(turn)) sendEntries(turn, name, true)
  resetTimer(turn)
  turn.ctx.announce?.({
    routine: true,
    line: 'send.entries',
    says: say`Leader ${nodeSegment(turn.self)} sends its periodic heartbeats, so that the followers do not start an election`,
  })
}
