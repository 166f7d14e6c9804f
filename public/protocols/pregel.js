// Pregel (Malewicz et al., 2010): every vertex learns the largest value in the graph, as in figure 2.
const INPUT = { A: 3, B: 6, C: 2, D: 1 }
const EDGES = { A: ['B'], B: ['A', 'D'], C: ['B', 'D'], D: ['C'] }
const NAMES = Object.keys(INPUT)
const WORKERS = ['W1', 'W2', 'W3']
const MAXIMUM = Math.max(...Object.values(INPUT))
const ownerOf = (name, workers) => workers[Math.floor(NAMES.indexOf(name) * workers.length / NAMES.length)]

export default {
  nodes: ['M', ...WORKERS], // M is the master
  // The master numbers its orders with `round`. `epoch` is the round in which a worker last loaded its vertices.
  init: (id) => id === 'M'
    ? { phase: 'idle', round: 0, superstep: 0, workers: WORKERS, waitingFor: [], isActive: true, saved: [], alive: null,
        checkpoint: { superstep: 0, vertices: NAMES.map((name) => ({ name, value: INPUT[name], isActive: true, inbox: [] })) },
        output: null }
    : { round: 0, epoch: 0, superstep: -1, workers: [], vertices: [], unacked: [], seen: [], lateness: -1 },
  durable: ['checkpoint', 'output'], // these stand for files in GFS

  onStart(state, ctx) { if (ctx.self === 'M') order(state, 'load', 'The master divides the graph among the workers.', ctx) },
  onMessage(state, message, from, ctx) { (ctx.self === 'M' ? master : worker)(state, message, from, ctx) },
  onTimer(state, _name, ctx) {
    if (state.alive) return recover(state, ctx)
    state.alive = []
    for (const node of state.workers) ctx.send(node, { type: 'ping' })
    ctx.setTimer('timeout', 100) // milliseconds
    ctx.line('ping')
    ctx.say('The master has waited too long, so it pings the workers.')
  },
  invariants: {
    MessagesOnTime: (all) => !all.some((state) => state.lateness > 0),
    MaximumFound: ([{ output }]) => !output || output.every((value) => value === MAXIMUM),
  },
  pseudocode: {
    master: {
      load: 'load the graph into the workers',
      superstep: 'while active: start a superstep',
      barrier: '  wait for all workers',
      save: 'every 2 supersteps: save the graph',
      ping: 'on timeout: ping, then reload',
    },
    'Compute() of a vertex': {
      read: 'value = max(value, messages)',
      send: 'if new: send value along edges',
      halt: 'else VoteToHalt()',
    },
  },
  view: {
    colors: { [MAXIMUM]: 'value-green' },
    node: (state, id) => id === 'M' ? viewMaster(state) : viewWorker(state),
    message: ({ type, superstep, value, to }) =>
      ({ label: type === 'value' ? `${value} for ${to}` : type === 'superstep' ? `superstep ${superstep}` : type }),
  },
  conclusion,
}

// The vertex program is the only part that a user of Pregel writes.
function compute(vertex, messages, superstep, sendMessageTo, ctx) {
  const largest = Math.max(vertex.value, ...messages)
  vertex.isActive = superstep === 0 || largest > vertex.value // false is a vote to halt
  vertex.value = largest
  if (vertex.isActive) for (const to of EDGES[vertex.name]) sendMessageTo(to, largest)
  ctx.line('read', `${vertex.name} = ${largest}`)
  ctx.line(vertex.isActive ? 'send' : 'halt', vertex.name)
}

function order(state, type, text, ctx) {
  Object.assign(state, { phase: type, round: state.round + 1, waitingFor: state.workers, saved: [], alive: null })
  if (type !== 'save') state.isActive = type === 'load'
  const { round, superstep, workers, checkpoint } = state
  for (const node of workers) ctx.send(node, { type, round, superstep, ...(type === 'load' && { workers, checkpoint }) })
  ctx.setTimer('timeout', 100)
  ctx.line(type)
  ctx.say(text)
}

function master(state, { type, round, isActive, vertices = [] }, from, ctx) {
  if (type === 'pong' && state.alive) {
    state.alive = state.workers.filter((node) => node === from || state.alive.includes(node))
    return ctx.say(`The master learns that ${from} is alive.`)
  }
  if (round !== state.round || !state.waitingFor.includes(from)) return ctx.say('The master ignores an old reply.')
  state.waitingFor = state.waitingFor.filter((node) => node !== from)
  state.isActive ||= isActive
  state.saved = [...state.saved, ...vertices].sort((a, b) => NAMES.indexOf(a.name) - NAMES.indexOf(b.name))
  ctx.line('barrier')
  if (state.waitingFor.length > 0) return ctx.say(`${from} is done, but the master must wait for all workers.`)
  if (state.phase === 'superstep') {
    state.superstep++
    if (!state.isActive) return order(state, 'save', 'All vertices have halted, so the master asks for the output.', ctx)
    if (state.superstep % 2 === 0) return order(state, 'save', 'The master asks the workers for a checkpoint.', ctx)
  } else if (state.phase === 'save' && !state.isActive) {
    Object.assign(state, { phase: 'finished', output: state.saved.map(({ value }) => value) })
    ctx.clearTimer('timeout')
    return ctx.say('The output is saved, so the job is finished.')
  } else if (state.phase === 'save') state.checkpoint = { superstep: state.superstep, vertices: state.saved }
  order(state, 'superstep', `All workers are done, so the master starts superstep ${state.superstep}.`, ctx)
}

function recover(state, ctx) {
  Object.assign(state, { workers: state.alive, superstep: state.checkpoint.superstep })
  if (state.workers.length > 0) return order(state, 'load', 'The workers that answered must load the last checkpoint.', ctx)
  Object.assign(state, { phase: 'failed', waitingFor: [], alive: null })
  ctx.say('No worker has answered, so the job fails.')
}

function worker(state, message, from, ctx) {
  const { type, round, epoch, id, superstep, workers, checkpoint } = message
  if (type === 'ping') return ctx.send('M', { type: 'pong' })
  if (type === 'value' && epoch === state.epoch) {
    ctx.send(from, { type: 'ack', epoch, id })
    return ctx.say(deliver(state, message))
  }
  if (type === 'ack' && epoch === state.epoch && state.unacked.includes(id)) {
    state.unacked = state.unacked.filter((other) => other !== id)
    ctx.say(`${ctx.self} learns that its message to ${from} has arrived.`)
  } else if (type === 'load' && round > state.round) {
    const vertices = checkpoint.vertices.filter(({ name }) => ownerOf(name, workers) === ctx.self)
    Object.assign(state, { round, epoch: round, superstep: superstep - 1, workers, vertices, unacked: [], seen: [] })
    ctx.say(`${ctx.self} loads its part of the graph into memory.`)
  } else if (round === state.round + 1) {
    state.round = round
    if (type === 'superstep') runSuperstep(state, superstep, ctx)
    ctx.say(type === 'save' ? `${ctx.self} saves its vertices.` : `${ctx.self} runs superstep ${superstep}.`)
  } else return ctx.say(`${ctx.self} ignores a message that it does not expect.`)
  // Break it: report "done" without waiting for the acknowledgments, and run the model checker.
  if (state.unacked.length > 0) return
  const isActive = state.vertices.some((vertex) => vertex.isActive)
  ctx.send('M', { type: 'done', round: state.round, isActive, ...(type === 'save' && { vertices: state.vertices }) })
}

function runSuperstep(state, superstep, ctx) {
  state.superstep = superstep
  for (const vertex of state.vertices) {
    const messages = vertex.inbox.filter((m) => m.superstep < superstep).map((m) => m.value)
    vertex.inbox = vertex.inbox.filter((m) => m.superstep === superstep)
    if (!vertex.isActive && messages.length === 0) continue // only a message wakes a halted vertex
    compute(vertex, messages, superstep, (to, value) => {
      const message = { type: 'value', epoch: state.epoch, id: `${superstep}${vertex.name}${to}`, superstep, to, value }
      if (ownerOf(to, state.workers) === ctx.self) return deliver(state, message)
      ctx.send(ownerOf(to, state.workers), message)
      state.unacked.push(message.id)
    }, ctx)
  }
}

function deliver(state, { id, superstep, to, value }) {
  if (state.seen.includes(id)) return `Vertex ${to} already has this message.`
  state.seen = [...state.seen, id].sort((a, b) => (a < b ? -1 : 1)) // fewer states for the model checker
  state.lateness = Math.max(state.lateness, state.superstep - superstep) // in supersteps
  if (superstep < state.superstep)
    return `The value ${value} arrives too late: vertex ${to} has already run superstep ${superstep + 1}.`
  const vertex = state.vertices.find(({ name }) => name === to)
  vertex.inbox = [...vertex.inbox, { superstep, value }].sort((a, b) => a.value - b.value)
  return `Vertex ${to} will read the value ${value} in superstep ${superstep + 1}.`
}

const formatValues = (values) => values.map((value, i) => `${NAMES[i]}=${value}`).join(', ')
const STATUS = { idle: 'Idle', load: ['Loading', 'working'], save: ['Saving', 'working'], failed: ['Failed', 'blocked'] }

function viewMaster({ phase, superstep, waitingFor, checkpoint, output }) {
  const file = output ? 'Output' : checkpoint.superstep > 0 ? `Checkpoint ${checkpoint.superstep}` : 'Input'
  return {
    role: 'Master', group: 'master',
    status: output ? ['Finished', 'done'] : STATUS[phase] ?? [`Superstep ${superstep}`, 'working'],
    fields: {
      [file]: formatValues(output ?? checkpoint.vertices.map(({ value }) => value)),
      Edges: NAMES.flatMap((name) => EDGES[name].flatMap((to) =>
        !EDGES[to].includes(name) ? `${name}→${to}` : name < to ? `${name}↔${to}` : [])).join(', '),
      ...(!output && { 'Waits for': waitingFor.join(', ') || 'none' }),
    },
  }
}

function viewWorker({ vertices }) {
  const fields = vertices.flatMap(({ name, value, isActive, inbox }) => [
    [name, `${value}, ${isActive ? 'active' : 'halted'}`], [`${name}’s inbox`, inbox.map((m) => m.value).join(', ') || 'empty']])
  return { role: 'Worker', group: 'workers', fields: fields.length > 0 ? Object.fromEntries(fields) : { Vertices: 'none' } }
}

// Explains the end of a run. The page adds the faults that changed the *result*.
function conclusion([{ output }], { events, violated, isIdle }) {
  if (!isIdle) return
  const atMaster = events.filter((e) => e.node === 'M' && e.kind === 'timer')
  if (!output) return atMaster.some((e) => e.state.phase === 'failed')
    ? '*The job fails*, because no worker answered the master’s ping in time, so none could take over the vertices.'
    : '*The job never finishes*, because only the master can drive the supersteps, and no checkpoint holds its state.'
  const late = events.find((e) => e.state?.lateness > 0)
  const isWrong = output.some((value) => value !== MAXIMUM)
  const outcome = isWrong ? `*The output ${formatValues(output)} is wrong*`
    : late ? '*A message misses its superstep*' : `*Every vertex ends with the maximum ${MAXIMUM}*`
  if (late) return `${outcome}, because [${late.from}] reported “done” before its value ${late.message.value} ` +
    `had reached vertex ${late.message.to}.`
  if (violated.length > 0) return isWrong ? `${outcome}.` : undefined
  const reload = atMaster.find((e) => e.state.alive === null)
  if (!reload) return `${outcome}, because each vertex passed every larger value along its edges until all had voted to halt.`
  const { waitingFor } = atMaster[atMaster.indexOf(reload) - 1].state // at the time of the ping
  const start = reload.state.superstep > 0 ? `the checkpoint before superstep ${reload.state.superstep}` : 'the input'
  return `${outcome}, because the master repeated the job from ${start} when it got no “done” from ${waitingFor.join(' and ')}.`
}
