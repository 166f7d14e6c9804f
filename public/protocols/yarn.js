// YARN (Vavilapalli et al., 2013): two applications request containers from the resource manager.
// The machines and the tasks are those of the lesson "Resource offers to two frameworks" about Mesos.
const MACHINES = { S1: { cpus: 8, gb: 8 }, S2: { cpus: 8, gb: 16 }, S3: { cpus: 16, gb: 16 } }
const TASKS = {
  H1: { app: 'Hadoop', cpus: 2, gb: 4, seconds: 4, prefers: 'S1' },
  H2: { app: 'Hadoop', cpus: 4, gb: 4, seconds: 6, prefers: 'S2' },
  M1: { app: 'MPI', cpus: 4, gb: 2, seconds: 6, prefers: 'S1' },
}
const NODES = Object.keys(MACHINES)
const [HEARTBEAT_S, EXPIRY_S] = [2, 3]
const tasksOf = (app) => Object.keys(TASKS).filter((task) => TASKS[task].app === app)
const freeOn = (node, containers) => containers.reduce(
  (free, { cpus, gb }) => ({ cpus: free.cpus - cpus, gb: free.gb - gb }), MACHINES[node])
const allocatedOn = (node, { containers }) => containers.filter((c) => c.node === node && c.status === 'allocated')
const runningIn = ({ launched }) => launched.filter(({ seconds }) => seconds > 0)
const isOverloaded = (node, state) => Object.values(freeOn(node, runningIn(state))).some((free) => free < 0)
const formatSize = ({ cpus, gb }) => `${cpus} CPU, ${gb} GB`

export default {
  // Hadoop and MPI are application masters, RM is the resource manager, and each machine has a node manager.
  nodes: ['Hadoop', 'RM', 'MPI', ...NODES],
  init: (id) => id === 'RM' ? { containers: [], lostNodes: [] }
    : NODES.includes(id) ? { launched: [] }
    : { tasks: Object.fromEntries(tasksOf(id).map((task) => [task, { status: 'new', attempt: 0, node: null }])) },
  durable: ['containers', 'lostNodes', 'tasks'],

  onStart(state, ctx) {
    if (ctx.self === 'Hadoop') submit(state, ctx)
    if (ctx.self === 'MPI') ctx.setTimer('submit', 100) // milliseconds
  },
  onMessage(state, message, _from, ctx) {
    const role = state.containers ? resourceManager : state.tasks ? applicationMaster : nodeManager
    ctx.say(role(state, message, ctx) ?? `${ctx.self} ignores an outdated message.`)
  },
  onTimer(state, name, ctx) {
    if (state.tasks) submit(state, ctx)
    else if (state.containers) expire(state, name, ctx)
    else heartbeat(state, name, ctx)
  },
  onRecover(state, ctx) {
    if (state.tasks) submit(state, ctx)
    if (state.containers) for (const node of NODES) watch(state, node, ctx)
  },
  invariants: { WithinCapacity: ([, , , ...machines]) => !NODES.some((node, i) => isOverloaded(node, machines[i])) },
  pseudocode: {
    'application master': {
      request: 'request a container per task',
      launch: 'on a grant: launch the task in it',
      retry: 'if it is lost: request another',
    },
    'resource manager': {
      local: 'grant on the preferred node,',
      other: '  or else on any node with space',
      release: 'when a container ends: free it',
      expire: 'no heartbeat: report it as lost',
    },
    'node manager': { run: 'run the container', heartbeat: 'send heartbeats to RM' },
  },
  view: {
    colors: { H1: 'value-blue', H2: 'value-blue', M1: 'value-brown' },
    node: viewNode,
    message: ({ type, task, node }) => ({ label: type === 'grant' ? `grant ${node}` : `${type} ${task}` }),
  },
  conclusion,
}

function submit(state, ctx) {
  const waiting = tasksOf(ctx.self).filter((task) => state.tasks[task].status === 'new')
  for (const task of waiting) request(state, task, ctx)
  if (waiting.length > 0) ctx.say(`${ctx.self} requests a container for ${waiting.join(' and for ')}.`)
}

function request(state, task, ctx) {
  const { cpus, gb, prefers } = TASKS[task]
  const attempt = state.tasks[task].attempt + 1
  state.tasks[task] = { status: 'requested', attempt, node: null }
  ctx.send('RM', { type: 'request', id: `${task}-${attempt}`, task, app: ctx.self, cpus, gb, prefers })
  ctx.line(attempt > 1 ? 'retry' : 'request', task)
}

// Each role returns the sentence that describes its step, or nothing if it ignores the message.
function applicationMaster(state, { type, id, task, node }, ctx) {
  const { status, attempt } = state.tasks[task]
  if (id !== `${task}-${attempt}` || (type === 'grant' && status !== 'requested')) return
  if (type === 'lost') {
    request(state, task, ctx)
    return `${ctx.self} decides to run ${task} again, so it requests a new container.`
  }
  state.tasks[task] = { status: type === 'grant' ? 'launched' : 'finished', attempt, node }
  if (type === 'finished') return `${ctx.self} learns that ${task} has finished.`
  const { cpus, gb, seconds } = TASKS[task]
  ctx.send(node, { type: 'launch', id, task, cpus, gb, seconds })
  ctx.line('launch', `${task} on ${node}`)
  return `${ctx.self} asks the node manager of ${node} to launch ${task}.`
}

function resourceManager(state, { type, ...fields }, ctx) {
  const container = state.containers.find(({ id }) => id === fields.id)
  if (type === 'request') {
    if (container) return
    state.containers.push({ ...fields, status: 'waiting', node: null })
    schedule(state, ctx)
    const { task, node, prefers } = state.containers.at(-1)
    if (!node) return `No machine has space for ${task}, so the request waits.`
    return `RM grants a container for ${task} on ${node}, ${node === prefers ? 'as preferred' : `because it cannot use ${prefers}`}.`
  }
  if (container.status !== 'allocated') return
  if (type === 'finished') {
    end(container, 'finished', ctx)
    ctx.line('release', container.task)
    schedule(state, ctx)
  }
  watch(state, container.node, ctx)
  return type === 'finished' ? `RM frees the container of ${container.task}.` : `RM learns that ${container.node} is alive.`
}

function schedule(state, ctx) {
  for (const container of state.containers.filter(({ status }) => status === 'waiting')) {
    const node = [container.prefers, ...NODES].find((candidate) => {
      // Break it: compare with MACHINES[candidate], the whole machine, and run the model checker.
      const { cpus, gb } = freeOn(candidate, allocatedOn(candidate, state))
      return !state.lostNodes.includes(candidate) && container.cpus <= cpus && container.gb <= gb
    })
    if (!node) continue
    Object.assign(container, { status: 'allocated', node })
    ctx.send(container.app, { type: 'grant', id: container.id, task: container.task, node })
    ctx.line(node === container.prefers ? 'local' : 'other', node)
    watch(state, node, ctx)
  }
}

function watch(state, node, ctx) {
  if (allocatedOn(node, state).length > 0) ctx.setTimer(node, 1000 * EXPIRY_S)
  else ctx.clearTimer(node)
}

function end(container, status, ctx) {
  container.status = status
  ctx.send(container.app, { type: status, id: container.id, task: container.task, node: container.node })
}

function expire(state, node, ctx) {
  state.lostNodes.push(node)
  for (const container of allocatedOn(node, state)) end(container, 'lost', ctx)
  ctx.line('expire', node)
  ctx.say(`RM has no heartbeat from ${node}, so it reports the containers there as lost.`)
}

function nodeManager(state, { id, task, cpus, gb, seconds }, ctx) {
  if (state.launched.some((container) => container.id === id)) return
  state.launched.push({ id, task, cpus, gb, seconds })
  ctx.setTimer(id, 1000 * HEARTBEAT_S)
  ctx.line('run', task)
  return `${ctx.self} runs ${task} in a container with ${cpus} CPUs and ${gb} GB.`
}

function heartbeat(state, id, ctx) {
  const container = state.launched.find((other) => other.id === id)
  container.seconds -= HEARTBEAT_S
  if (container.seconds > 0) ctx.setTimer(id, 1000 * HEARTBEAT_S)
  ctx.send('RM', { type: container.seconds > 0 ? 'heartbeat' : 'finished', id, task: container.task })
  ctx.line('heartbeat')
  ctx.say(`${ctx.self} reports that ${container.task} ${container.seconds > 0 ? 'is still running' : 'has finished'}.`)
}

function viewNode(state, id) {
  if (id === 'RM') return { role: 'Resource manager', group: 'masters', fields: Object.fromEntries(NODES.map((node) =>
    [`Free on ${node}`, state.lostNodes.includes(node) ? 'none (lost)' : formatSize(freeOn(node, allocatedOn(node, state)))])) }
  if (state.tasks) return { role: 'Application master', group: 'masters', fields: Object.fromEntries(
    Object.entries(state.tasks).map(([task, { status, node }]) =>
      [`${task} (${TASKS[task].cpus} CPUs)`, node ? `${status === 'finished' ? 'done' : 'runs'} on ${node}` : `prefers ${TASKS[task].prefers}`])) }
  const running = runningIn(state)
  const used = `${MACHINES[id].cpus - freeOn(id, running).cpus} of ${MACHINES[id].cpus}`
  const status = isOverloaded(id, state) ? ['Overload', 'blocked'] : running.length > 0 ? ['Busy', 'working'] : 'Idle'
  return { role: 'Node manager', group: 'machines', status,
    fields: { Runs: running.map(({ task }) => task).join(', ') || 'none', CPUs: used } }
}

// Explains the end of a run. The page adds the faults that changed the *result*.
function conclusion([hadoop, { containers, lostNodes }, mpi], { events, isIdle, formatNodes }) {
  const overload = events.find((e) => e.state?.launched && isOverloaded(e.node, e.state))
  if (overload) return `*[${overload.node}] was overloaded*, because the faulty [RM] granted ${overload.message.task} ` +
    `resources on [${overload.node}] that were already in use.`
  if (!isIdle) return
  const tasks = Object.entries({ ...hadoop.tasks, ...mpi.tasks })
  const [open] = tasks.find(([, { status }]) => status !== 'finished') ?? []
  if (open) {
    const status = containers.findLast((c) => c.task === open)?.status
    const reason = !status ? `[RM] never got a request for ${open}`
      : status === 'waiting' ? `[RM] has marked ${formatNodes(lostNodes)} as lost and has no other space`
      : `[RM] granted a container, but no report of its end reached [${TASKS[open].app}]`
    return `*[${TASKS[open].app}] never sees task ${open} finish*, because ${reason}.`
  }
  const outcome = '*All three tasks finish*, because '
  const [again, { node } = {}] = tasks.find(([, { attempt }]) => attempt > 1) ?? []
  if (again) return `${outcome}[${TASKS[again].app}] ran ${again} again on [${node}] when [RM] reported its container as lost.`
  return outcome + (tasks.every(([task, state]) => state.node === TASKS[task].prefers)
    ? '[RM] granted each task a container on its preferred machine.'
    : '[RM] granted another machine where it could not use the preferred one.')
}
