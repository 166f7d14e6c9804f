// A starting point. Change the code, and the protocol runs again.
export default {
  nodes: ['A', 'B'],
  init: () => ({ pings: 0, pongs: 0 }), // the state of each node
  durable: ['pings', 'pongs'], // these fields survive a crash

  onStart(state, ctx) {
    if (ctx.self === 'A') ping(state, ctx)
  },
  onMessage(state, message, from, ctx) {
    if (message.type === 'ping') {
      ctx.send(from, { type: 'pong' })
      ctx.line('reply')
      ctx.say(`${ctx.self} replies to ${from} with a pong.`)
    } else {
      state.pongs++
      ctx.line('count', state.pongs)
      ctx.say(`${ctx.self} counts the pong from ${from}.`)
    }
  },
  commands: { ping }, // each command is a button

  // An invariant must be true after every step.
  // Break it: run the model checker with 1 duplicate message.
  invariants: {
    NoExtraPongs: (all) => all.every((s) => s.pongs <= s.pings),
  },
  // Optional: the Code panel shows these lines, and ctx.line marks one.
  pseudocode: {
    'ping and pong': {
      ping: 'send a ping',
      reply: 'on ping: reply with a pong',
      count: 'on pong: count it',
    },
  },
  // Optional: the text on each node's card. Without it, the card shows the state.
  view: {
    node: (state) => ({
      status: state.pongs < state.pings ? ['Waiting', 'waiting'] : 'Idle',
      fields: { 'Pings sent': state.pings, 'Pongs received': state.pongs },
    }),
  },
  conclusion,
}

function ping(state, ctx) {
  state.pings++
  ctx.broadcast({ type: 'ping' })
  ctx.line('ping')
  ctx.say(`${ctx.self} sends a ping.`)
}

// Explains the end of a run. The page adds the faults that changed the *result*.
function conclusion(all, { isIdle }) {
  if (all.some((s) => s.pongs > s.pings))
    return '*A node counts more pongs than pings*, because it counts every pong that arrives.'
  if (!isIdle || !all.some((s) => s.pings > 0)) return
  if (all.some((s) => s.pongs < s.pings))
    return '*A ping gets no pong*, because no message is ever sent again.'
  return '*Every ping gets its pong*, because the receiver replies to each ping.'
}
