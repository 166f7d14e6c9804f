import { callSegment, changeSegment, errorSegment, keySegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import { fromMilliseconds } from '../../engine/kernel/time.ts'
import {
  type DatabaseState,
  type IndexState,
  type JobsState,
  label,
  PASSIVE,
  type TiersContext,
  type TiersRole,
} from './messages.ts'
import { milestones } from './milestones.ts'
import { DATABASE, INDEX } from './names.ts'
import { JOB_ms, LOOKUP_ms } from './times.ts'

/** Requests queued beyond this would most likely time out anyway. */
const LONGEST_LINE = 50

const work = (ms: number, ctx: TiersContext) => ctx.setTimer({ do: 'work' }, fromMilliseconds(ms), 'foreground')

/**
 * The index knows where each row is stored. It handles one lookup at a time, so it is the bottleneck that the caches
 * protect.
 */
export const index: TiersRole<IndexState> = {
  ...PASSIVE,
  onMessage(state, message, _, ctx) {
    if (message.kind === 'publish') {
      state.versions = { ...message.versions }
      ctx.announce?.({
        line: 'rebuild.publish',
        says: say`The ${nodeSegment(INDEX)} ${changeSegment('switches to its new version')}, which the background job has built`,
        milestone: milestones.publishIndex(),
      })
    } else if (message.kind === 'row') {
      ctx.send(message.asker, { ...message, seeks: 0 })
      ctx.explain?.({
        line: 'find.return',
        says: say`The ${nodeSegment(INDEX)} forwards ${callSegment(label(message))} from the database to ${message.asker === message.web ? 'web server' : 'replica'} ${nodeSegment(message.asker)}`,
      })
    } else if (state.line.length >= LONGEST_LINE) {
      state.refused++
      ctx.explain?.({
        line: 'find.line',
        says: say`The ${nodeSegment(INDEX)} ${errorSegment('drops')} ${callSegment(label(message))}, because its queue is full`,
      })
    } else if (message.kind === 'find') {
      if (state.line.push({ ...message }) === 1) work(LOOKUP_ms, ctx)
      ctx.explain?.({
        line: 'find.line',
        says: say`The ${nodeSegment(INDEX)} adds ${callSegment(label(message))} to its queue, at position ${state.line.length}`,
      })
    }
  },
  onTimer(state, _, ctx) {
    const miss = state.line.shift()
    if (miss === undefined) return
    ctx.send(DATABASE, { ...miss, kind: 'read', indexed: state.versions[miss.key] ?? 0 })
    if (state.line.length > 0) work(LOOKUP_ms, ctx)
    ctx.explain?.({
      line: 'find.place',
      says: say`The ${nodeSegment(INDEX)} looks up where ${keySegment(miss.key)} is stored`,
      sends: say`sends ${callSegment(`read(${miss.key})`)} to the database`,
    })
  },
  onRecover(state, ctx) {
    state.line = []
    ctx.explain?.({ says: say`The ${nodeSegment(INDEX)} recovers with an empty queue` })
  },
}

export const database: TiersRole<DatabaseState> = {
  ...PASSIVE,
  onMessage(state, message, from, ctx) {
    if (message.kind === 'read') {
      const { indexed, ...miss } = message
      const version = state.versions[miss.key] ?? 0
      const row = { ...miss, kind: 'row', version, seeks: version === indexed ? 1 : 2 } as const
      state.reads++
      ctx.send(from, row)
      ctx.explain?.({
        line: 'db.read',
        says: say`Database ${nodeSegment(DATABASE)} reads ${keySegment(miss.key)} from disk${row.seeks > 1 ? ' with two seeks, because the index is out of date' : ''}`,
        sends: say`returns ${callSegment(label(row))} to the index`,
      })
    } else if (message.kind === 'write') {
      const version = (state.versions[message.key] ?? 0) + 1
      state.versions[message.key] = version
      ctx.send(from, { ...message, kind: 'written', version })
      ctx.announce?.({
        line: 'db.write',
        says: say`Database ${nodeSegment(DATABASE)} ${changeSegment(`writes version ${version}`)} of ${keySegment(message.key)}`,
        sends: say`confirms the write to web server ${nodeSegment(from)}`,
        milestone: milestones.writeDatabase(version),
      })
    } else {
      ctx.send(from, { kind: 'table', versions: { ...state.versions } })
      ctx.explain?.({
        line: 'db.scan',
        says: say`Database ${nodeSegment(DATABASE)} sends its whole ${callSegment('table')} to the ${nodeSegment(from)} node`,
      })
    }
  },
}

export const jobs: TiersRole<JobsState> = {
  onCommand(_, __, ctx) {
    ctx.send(DATABASE, { kind: 'scan' })
    ctx.explain?.({
      line: 'rebuild.scan',
      says: say`The ${nodeSegment(ctx.self)} node starts a background job to rebuild the index`,
      sends: say`sends a ${callSegment('scan')} request to the database to read all rows`,
    })
  },
  onMessage(state, message, _, ctx) {
    if (message.kind !== 'table') return
    if (state.input === null) work(JOB_ms, ctx)
    state.input = { ...message.versions }
    ctx.announce?.({
      line: 'rebuild.work',
      says: say`The ${nodeSegment(ctx.self)} node processes all rows. This takes ${JOB_ms / 1000} s, but no user is waiting for it`,
      milestone: milestones.startRebuild(),
    })
  },
  onTimer(state, _, ctx) {
    ctx.send(INDEX, { kind: 'publish', versions: { ...state.input } })
    state.input = null
    ctx.explain?.({
      line: 'rebuild.publish',
      says: say`The ${nodeSegment(ctx.self)} node finishes the background job`,
      sends: say`sends the rebuilt index to the ${nodeSegment(INDEX)} node in a ${callSegment('publish')} message`,
    })
  },
  onRecover(state, ctx) {
    state.input = null
    ctx.explain?.({ says: say`The ${nodeSegment(ctx.self)} node recovers. Any job that was running is lost` })
  },
}
