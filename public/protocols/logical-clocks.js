// Lamport clocks and vector clocks, for four processes.
const NODES = ['P1', 'P2', 'P3', 'P4']

export default {
  nodes: NODES,
  init: () => ({ lamport: 0, vector: [0, 0, 0, 0] }),
  durable: ['lamport', 'vector'],

  onMessage(state, { lamport, vector }, _from, ctx) {
    state.lamport = Math.max(state.lamport, lamport)
    state.vector = state.vector.map((n, i) => Math.max(n, vector[i]))
    ctx.line('merge')
    tick(state, ctx)
  },
  commands: {
    local(state, ctx) {
      tick(state, ctx)
    },
    sendToP1: sendTo('P1'),
    sendToP2: sendTo('P2'),
    sendToP3: sendTo('P3'),
    sendToP4: sendTo('P4'),
  },

  invariants: {
    // Events of one process form a chain, so no vector entry exceeds the Lamport clock.
    LamportCoversVector: (all) => all.every((s) => s.lamport >= Math.max(...s.vector)),
  },
  pseudocode: {
    'on each event': {
      merge: 'on receive: clocks = max(own, sent)',
      lamport: 'lamport += 1',
      vector: 'vector[self] += 1',
      send: 'on send: attach both clocks',
    },
  },
  view: {
    node: ({ lamport, vector }) => ({ role: 'Process', fields: { Lamport: lamport, Vector: vector } }),
    message: ({ lamport, vector }) => ({ label: `update(${lamport})`, fields: { vector } }),
  },
  conclusion,
}

function tick(state, ctx) {
  state.lamport += 1
  state.vector[NODES.indexOf(ctx.self)] += 1
  ctx.line('lamport', state.lamport)
  ctx.line('vector', state.vector)
}

function sendTo(receiver) {
  return {
    nodes: NODES.filter((node) => node !== receiver),
    run(state, ctx) {
      tick(state, ctx)
      ctx.send(receiver, { type: 'update', ...state })
      ctx.line('send')
    },
  }
}

// Explains the end of a run. The page adds the faults that changed the *result*.
function conclusion(all, run) {
  if (run.violated.length > 0 || !run.isIdle) return
  const knows = (i, j, count = all[j].vector[j]) => all[i].vector[j] >= count
  const missed = run.lost.findLast(({ node, from, message }) =>
    !knows(NODES.indexOf(node), NODES.indexOf(from), message.vector[NODES.indexOf(from)]))
  if (missed)
    return `*${missed.node} never learns of a send event of ${missed.from}*, because no message ` +
      `brought that event into the vector clock of [${missed.node}].`
  const pairs = NODES.flatMap((_, i) => NODES.slice(0, i).map((_, j) => [j, i]))
  const [a, b] = pairs.find(([i, j]) => !knows(i, j) && !knows(j, i)) ?? []
  if (a === undefined)
    return '*No two last events are concurrent*, because the vector clocks put them all in one order.'
  return `*The last events of ${NODES[a]} and ${NODES[b]} are concurrent*, because neither vector, ` +
    `[${all[a].vector.join(', ')}] or [${all[b].vector.join(', ')}], is at least as large in every entry.`
}
