// Lamport clocks and vector clocks, for four processes.
const NODES = ['P1', 'P2', 'P3', 'P4']

export default {
  nodes: NODES,
  init: () => ({ lamport: 0, vector: [0, 0, 0, 0] }),
  durable: ['lamport', 'vector'],

  onMessage(state, { lamport, vector }, _from, ctx) {
    state.lamport = Math.max(state.lamport, lamport)
    state.vector = state.vector.map((n, i) => Math.max(n, vector[i]))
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
}

function tick(state, ctx) {
  state.lamport += 1
  state.vector[NODES.indexOf(ctx.self)] += 1
}

function sendTo(receiver) {
  return {
    nodes: NODES.filter((node) => node !== receiver),
    run(state, ctx) {
      tick(state, ctx)
      ctx.send(receiver, { type: 'update', ...state })
    },
  }
}
