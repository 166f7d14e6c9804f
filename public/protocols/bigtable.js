// Bigtable (Chang et al., 2006): a client writes three cells to one tablet, and then scans that tablet.
// A cell is [row, value, timestamp]. Of two cells in the same row, the higher timestamp wins.
const WRITES = [['ann', 'Oslo', 1], ['bob', 'Rome', 2], ['ann', 'Lima', 3]]
const MEMTABLE_LIMIT = 2 // cells
const MAX_TIMEOUTS = 6
const byRow = (a, b) => (String(a) < String(b) ? -1 : 1)
const has = (cells, cell) => cells.some((other) => other[2] === cell[2])
const merge = (cells) => cells.filter(([row, , time]) => !cells.some((c) => c[0] === row && c[2] > time))
  .filter((cell, i, newest) => !has(newest.slice(0, i), cell)).sort(byRow)
const format = (cells) => cells.map(([row, value]) => `${row}=${value}`).join(', ') || 'empty'

export default {
  nodes: ['Client', 'M', 'GFS', 'T0', 'T1', 'T2'], // M is the master, and T0 serves the METADATA table
  // `epoch` counts the assignments of tablet a–m. It stands in for the locks in Chubby.
  init: (id) => ({
    Client: { written: 0, rows: null, cached: null, timeouts: 0 },
    M: { epoch: 1, server: 'T1' },
    GFS: { epoch: 1, log: [], sstables: [] },
    T0: { epoch: 1, server: 'T1' },
  })[id] ?? { epoch: id === 'T1' ? 1 : 0, isServing: id === 'T1', memtable: [] },
  durable: ['written', 'rows', 'epoch', 'server', 'log', 'sstables'], // a memtable is not durable

  onStart(state, ctx) { if (ctx.self === 'Client') request(state, ctx) },
  onMessage(state, message, from, ctx) {
    const role = { Client: client, M: master, GFS: fileSystem, T0: metadata }[ctx.self] ?? tabletServer
    ctx.say(role(state, message, from, ctx) ?? `${ctx.self} ignores an outdated message.`)
  },
  onTimer(state, _name, ctx) {
    if (++state.timeouts > MAX_TIMEOUTS) return ctx.say('The client has waited too often, so it stops.')
    if (!state.cached) return request(state, ctx)
    ctx.send('M', { type: 'report', server: state.cached })
    ctx.say(`The client gets no reply from ${state.cached}, and reports this to the master.`)
    state.cached = null
    ctx.setTimer('timeout', 100) // milliseconds
  },
  onRecover(state, ctx) {
    if (ctx.self === 'Client' && !state.rows) request(state, ctx)
    if (state.memtable) state.isServing = false
  },
  invariants: {
    WritesAreDurable: ([{ written }, , { log, sstables }]) =>
      WRITES.slice(0, written).every((cell) => has([...log, ...sstables.flat()], cell)),
    ScanIsCurrent: ([{ rows }]) => !rows || format(rows) === format(merge(WRITES)),
  },
  pseudocode: {
    client: { lookup: 'find the tablet in METADATA', request: 'send the request to its server' },
    'tablet server': {
      append: 'on write: append to the commit log',
      insert: '  insert into the memtable, reply',
      flush: '  if full: write an SSTable',
      merge: 'on scan: merge memtable, SSTables',
      replay: 'on load: replay the commit log',
    },
    master: { assign: 'on failure: reassign the tablet' },
  },
  view: {
    colors: { Oslo: 'value-blue', Rome: 'value-green', Lima: 'value-plum' },
    node: viewNode,
    message: ({ type, cell, server }) =>
      ({ label: cell && type !== 'ok' ? `${type} ${cell[1]}` : type === 'location' ? `a–m is on ${server}` : type }),
  },
  conclusion,
}

// Each role returns the sentence that describes its step, or nothing if it ignores the message.
function request(state, ctx) {
  const cell = WRITES[state.written]
  ctx.send(state.cached ?? 'T0', !state.cached ? { type: 'lookup' } : cell ? { type: 'write', cell } : { type: 'scan' })
  ctx.setTimer('timeout', 100)
  ctx.line(state.cached ? 'request' : 'lookup')
  if (!state.cached) ctx.say('The client asks T0 which server has tablet a–m.')
  return cell ? `The client sends ${format([cell])} to ${state.cached}.` : `The client asks ${state.cached} for all its rows.`
}

function client(state, { type, server, cell, rows }, from, ctx) {
  if (state.rows) return
  if (type === 'rows') {
    state.rows = rows
    ctx.clearTimer('timeout')
    return `The client receives ${format(rows)}.`
  }
  if (type === 'location' && !state.cached) state.cached = server
  else if (type === 'ok' && from === state.cached && cell[2] === state.written + 1) state.written++
  else return
  return request(state, ctx)
}

function metadata(state, { type, epoch }, from, ctx) {
  if (type === 'lookup') {
    ctx.send(from, { type: 'location', server: state.server })
    return `T0 finds in METADATA that ${state.server} serves tablet a–m.`
  }
  if (epoch <= state.epoch) return
  Object.assign(state, { epoch, server: from })
  return `T0 records in METADATA that ${from} now serves tablet a–m.`
}

function master(state, { server }, _from, ctx) {
  Object.assign(state, { epoch: state.epoch + 1, server: server === 'T1' ? 'T2' : 'T1' })
  ctx.send(state.server, { type: 'load', epoch: state.epoch })
  ctx.line('assign', state.server)
  return `The master assigns tablet a–m to ${state.server}.`
}

function fileSystem(state, { type, epoch, cell, cells }, from, ctx) {
  if (epoch < state.epoch) return `GFS refuses ${from}, because the tablet has been reassigned.`
  state.epoch = epoch
  if (type === 'append') {
    if (!has(state.log, cell)) state.log.push(cell)
    ctx.send(from, { type: 'logged', epoch, cell })
    return `GFS appends ${format([cell])} to the commit log.`
  }
  if (type === 'flush') {
    if (!cells.every((one) => has(state.sstables.flat(), one))) state.sstables.push(cells)
    state.log = state.log.filter((one) => !has(cells, one)) // moves the redo point
    ctx.send(from, { type: 'flushed', epoch, cells })
    return 'GFS stores the SSTable, so the commit log no longer needs its cells.'
  }
  // A read carries the memtable as it was when the scan began, because a flush may empty it meanwhile.
  if (type === 'read') ctx.send(from, { type: 'SSTables', epoch, cells: [...cells, ...state.sstables.flat()] })
  else ctx.send(from, { type: 'log', epoch, cells: state.log })
  return `GFS sends the ${type === 'read' ? 'SSTables' : 'commit log'} to ${from}.`
}

function tabletServer(state, { type, epoch = state.epoch, cell, cells }, _from, ctx) {
  if (type === 'load' && epoch > state.epoch) {
    Object.assign(state, { epoch, isServing: false, memtable: [] })
    ctx.send('GFS', { type: 'open', epoch })
    return `${ctx.self} asks GFS for the commit log of tablet a–m.`
  }
  if (epoch !== state.epoch) return
  if (type === 'log' && !state.isServing) {
    Object.assign(state, { isServing: true, memtable: [...cells].sort(byRow) })
    ctx.send('T0', { type: 'serving', epoch })
    ctx.line('replay', format(cells))
    return `${ctx.self} replays the commit log to rebuild the memtable.`
  }
  if (!state.isServing) return `${ctx.self} does not serve tablet a–m, so it ignores the message.`
  if (type === 'write') {
    // Break it: skip the commit log with "return insert(state, cell, ctx)", and run the model checker.
    ctx.send('GFS', { type: 'append', epoch, cell })
    ctx.line('append', format([cell]))
    return `${ctx.self} first sends the write to the commit log.`
  }
  if (type === 'logged') return insert(state, cell, ctx)
  if (type === 'flushed') {
    state.memtable = state.memtable.filter((one) => !has(cells, one))
    return `${ctx.self} frees the memory of the cells that are now in an SSTable.`
  }
  if (type === 'scan') {
    ctx.send('GFS', { type: 'read', epoch, cells: state.memtable })
    return `${ctx.self} reads the SSTables, because the memtable has only recent writes.`
  }
  if (type !== 'SSTables') return
  ctx.send('Client', { type: 'rows', rows: merge(cells) })
  ctx.line('merge', format(merge(cells)))
  return `${ctx.self} merges the memtable with the SSTables. The newest cell of each row wins.`
}

function insert(state, cell, ctx) {
  if (!has(state.memtable, cell)) state.memtable = [...state.memtable, cell].sort(byRow)
  const isFull = state.memtable.length >= MEMTABLE_LIMIT
  if (isFull) ctx.send('GFS', { type: 'flush', epoch: state.epoch, cells: state.memtable })
  ctx.send('Client', { type: 'ok', cell })
  ctx.line(isFull ? 'flush' : 'insert', format(state.memtable))
  return `${ctx.self} puts ${format([cell])} into its memtable and confirms the write.${isFull ? ' It flushes the full memtable.' : ''}`
}

function viewNode({ written, rows, cached, server, log, sstables, isServing, memtable }, id) {
  const top = (role, fields) => ({ role, group: 'others', fields })
  const bottom = (fields) => ({ role: 'Tablet server', group: 'tablet servers', fields })
  const task = rows ? { Result: format(rows) } : WRITES[written] ? { Write: format([WRITES[written]]) } : { Scan: 'rows a–m' }
  if (id === 'Client') return top('', { ...task, Server: cached ?? 'unknown' })
  if (id === 'M') return top('Master', { 'a–m': `on ${server}`, 'n–z': 'on T2' })
  if (id === 'GFS') return top('Files', { Log: format(log), SSTable: sstables.map(format).join(' | ') || 'none' })
  if (id === 'T0') return bottom({ Tablet: 'METADATA', 'a–m': `on ${server}`, 'n–z': 'on T2' })
  const tablets = [isServing && 'a–m', id === 'T2' && 'n–z'].filter(Boolean)
  return bottom({ Tablet: tablets.join(', ') || 'none', Memtable: format(memtable) })
}

// Explains the end of a run. The page adds the faults that changed the *result*.
function conclusion([{ rows, written }], { events, violated, isIdle }) {
  if (!isIdle) return
  const pending = written < WRITES.length ? `write ${written + 1} of ${WRITES.length}` : 'the scan'
  if (!rows) return `*The client gets no result*, because ${pending} never got a reply from a tablet server.`
  const scan = events.find((e) => e.state?.rows)
  const [missing] = merge(WRITES).filter((cell) => !has(rows, cell))
  if (missing && events.some((e) => e.message?.type === 'append')) return
  if (missing) return `*The confirmed write ${format([missing])} is lost*, because the write was only in a memtable, ` +
    `so [${scan.from}] found nothing to replay in the commit log.`
  if (violated.length > 0) return '*A confirmed write is at risk*, because the server confirmed it before it was in GFS.'
  const logs = events.filter((e) => e.kind === 'message' && e.message.type === 'log' && e.step < scan.step)
  const how = logs.some((e) => e.node === scan.from) ? 'rebuilt the tablet from the SSTables and the commit log'
    : 'merged its memtable with the SSTables'
  return `*The scan returns the newest values*, because [${scan.from}] ${how} in GFS.`
}
