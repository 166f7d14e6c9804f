import {
  changedValueInSentence,
  errorInSentence,
  keyInSentence,
  messageInSentence,
  nodeInSentence,
  say,
} from '../../engine/kernel/role.ts'
import { fromMilliseconds } from '../../engine/kernel/time.ts'
import { INDEX_LOOKUP_ms, INDEX_REBUILD_ms } from './latencies.ts'
import {
  type BackgroundJobsState,
  formatTiersMessage,
  type IndexServerState,
  NO_OP_TIERS_HANDLERS,
  type TiersContext,
  type TiersDatabaseState,
  type TiersRole,
} from './messages.ts'
import { tiersMilestones } from './milestones.ts'
import { DATABASE_NODE, INDEX_NODE } from './names.ts'

/**
 * The maximum number of requests in the index server's queue. Further requests are dropped, because they would most
 * likely time out before their turn.
 */
const MAX_QUEUE_LENGTH = 50

const startWorkTimer = (ms: number, ctx: TiersContext) =>
  ctx.setTimer({ do: 'work' }, fromMilliseconds(ms), 'foreground')

/**
 * The index knows where each row is stored. It handles one lookup at a time, so it is the bottleneck that the caches
 * protect.
 */
export const indexServerRole: TiersRole<IndexServerState> = {
  ...NO_OP_TIERS_HANDLERS,
  onMessage(state, message, _, ctx) {
    if (message.kind === 'publish') {
      state.versions = { ...message.versions }
      ctx.announce?.({
        line: 'rebuild.publish',
        says: say`The ${nodeInSentence(INDEX_NODE)} ${changedValueInSentence('switches to its new version')}, which the background job has built`,
        milestone: tiersMilestones.publishIndex(),
      })
    } else if (message.kind === 'row') {
      ctx.send(message.asker, { ...message, seeks: 0 })
      ctx.explain?.({
        line: 'find.return',
        says: say`The ${nodeInSentence(INDEX_NODE)} forwards ${messageInSentence(formatTiersMessage(message))} from the database to ${message.asker === message.web ? 'web server' : 'replica'} ${nodeInSentence(message.asker)}`,
      })
    } else if (state.line.length >= MAX_QUEUE_LENGTH) {
      state.refused++
      ctx.explain?.({
        line: 'find.line',
        says: say`The ${nodeInSentence(INDEX_NODE)} ${errorInSentence('drops')} ${messageInSentence(formatTiersMessage(message))}, because its queue is full`,
      })
    } else if (message.kind === 'find') {
      if (state.line.push({ ...message }) === 1) startWorkTimer(INDEX_LOOKUP_ms, ctx)
      ctx.explain?.({
        line: 'find.line',
        says: say`The ${nodeInSentence(INDEX_NODE)} adds ${messageInSentence(formatTiersMessage(message))} to its queue, at position ${state.line.length}`,
      })
    }
  },
  onTimer(state, _, ctx) {
    const miss = state.line.shift()
    if (miss === undefined) return
    ctx.send(DATABASE_NODE, { ...miss, kind: 'read', indexed: state.versions[miss.key] ?? 0 })
    if (state.line.length > 0) startWorkTimer(INDEX_LOOKUP_ms, ctx)
    ctx.explain?.({
      line: 'find.place',
      says: say`The ${nodeInSentence(INDEX_NODE)} looks up where ${keyInSentence(miss.key)} is stored`,
      sends: say`sends ${messageInSentence(`read(${miss.key})`)} to the database`,
    })
  },
  onRecover(state, ctx) {
    state.line = []
    ctx.explain?.({ says: say`The ${nodeInSentence(INDEX_NODE)} recovers with an empty queue` })
  },
}

export const tiersDatabaseRole: TiersRole<TiersDatabaseState> = {
  ...NO_OP_TIERS_HANDLERS,
  onMessage(state, message, from, ctx) {
    if (message.kind === 'read') {
      const { indexed, ...miss } = message
      const version = state.versions[miss.key] ?? 0
      const row = { ...miss, kind: 'row', version, seeks: version === indexed ? 1 : 2 } as const
      state.reads++
      ctx.send(from, row)
      ctx.explain?.({
        line: 'db.read',
        says: say`Database ${nodeInSentence(DATABASE_NODE)} reads ${keyInSentence(miss.key)} from disk${row.seeks > 1 ? ' with two seeks, because the index is out of date' : ''}`,
        sends: say`returns ${messageInSentence(formatTiersMessage(row))} to the index`,
      })
    } else if (message.kind === 'write') {
      const version = (state.versions[message.key] ?? 0) + 1
      state.versions[message.key] = version
      ctx.send(from, { ...message, kind: 'written', version })
      ctx.announce?.({
        line: 'db.write',
        says: say`Database ${nodeInSentence(DATABASE_NODE)} ${changedValueInSentence(`writes version ${version}`)} of ${keyInSentence(message.key)}`,
        sends: say`confirms the write to web server ${nodeInSentence(from)}`,
        milestone: tiersMilestones.writeDatabase(version),
      })
    } else {
      ctx.send(from, { kind: 'table', versions: { ...state.versions } })
      ctx.explain?.({
        line: 'db.scan',
        says: say`Database ${nodeInSentence(DATABASE_NODE)} sends its whole ${messageInSentence('table')} to the ${nodeInSentence(from)} node`,
      })
    }
  },
}

export const backgroundJobsRole: TiersRole<BackgroundJobsState> = {
  onCommand(_, __, ctx) {
    ctx.send(DATABASE_NODE, { kind: 'scan' })
    ctx.explain?.({
      line: 'rebuild.scan',
      says: say`The ${nodeInSentence(ctx.self)} node starts a background job to rebuild the index`,
      sends: say`sends a ${messageInSentence('scan')} request to the database to read all rows`,
    })
  },
  onMessage(state, message, _, ctx) {
    if (message.kind !== 'table') return
    if (state.input === null) startWorkTimer(INDEX_REBUILD_ms, ctx)
    state.input = { ...message.versions }
    ctx.announce?.({
      line: 'rebuild.work',
      says: say`The ${nodeInSentence(ctx.self)} node processes all rows. This takes ${INDEX_REBUILD_ms / 1000} s, but no user is waiting for it`,
      milestone: tiersMilestones.startRebuild(),
    })
  },
  onTimer(state, _, ctx) {
    ctx.send(INDEX_NODE, { kind: 'publish', versions: { ...state.input } })
    state.input = null
    ctx.explain?.({
      line: 'rebuild.publish',
      says: say`The ${nodeInSentence(ctx.self)} node finishes the background job`,
      sends: say`sends the rebuilt index to the ${nodeInSentence(INDEX_NODE)} node in a ${messageInSentence('publish')} message`,
    })
  },
  onRecover(state, ctx) {
    state.input = null
    ctx.explain?.({ says: say`The ${nodeInSentence(ctx.self)} node recovers. Any job that was running is lost` })
  },
}
