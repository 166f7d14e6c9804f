// Chandy-Lamport snapshot: count the money of three banks while they keep
// sending transfers. The algorithm needs FIFO channels.
// Break it: turn off FIFO channels in Settings, and run the model checker.
const NEXT_BANK = { A: 'B', B: 'C', C: 'A' }

export default {
  nodes: ['A', 'B', 'C'],
  init: () => ({
    balance: 100,
    recorded: null, // the balance in the snapshot
    inChannels: 0, // the money that the snapshot found in incoming channels
    recording: [], // the senders whose marker has not arrived yet
  }),
  durable: ['balance', 'recorded', 'inChannels', 'recording'],

  onStart(state, ctx) {
    if (ctx.self === 'A') ctx.setTimer('snapshot', 5) // milliseconds
    if (ctx.self === 'C') transfer(state, ctx)
  },
  onTimer(state, _name, ctx) { snapshot(state, ctx) },
  onMessage(state, { type, amount }, from, ctx) {
    if (type === 'marker') {
      if (state.recorded === null) snapshot(state, ctx)
      else ctx.say(`${ctx.self} stops recording the channel from ${from}.`)
      state.recording = state.recording.filter((node) => node !== from)
      return
    }
    state.balance += amount
    if (state.recording.includes(from)) {
      state.inChannels += amount
      ctx.say(`${ctx.self} records $${amount} that came before ${from}'s marker.`)
    } else ctx.say(`${ctx.self} adds $${amount} from ${from} to its balance.`)
  },
  commands: { transfer, snapshot },

  invariants: {
    // A complete snapshot contains all the money, and counts none of it twice.
    MoneyConserved: (all) =>
      all.some((s) => s.recorded === null || s.recording.length > 0) ||
      all.reduce((sum, s) => sum + s.recorded + s.inChannels, 0) === 300,
  },
}

function transfer(state, ctx) {
  if (state.balance < 10) return ctx.say(`${ctx.self} has no money to send.`)
  state.balance -= 10
  ctx.send(NEXT_BANK[ctx.self], { type: 'transfer', amount: 10 })
  ctx.say(`${ctx.self} sends $10 to ${NEXT_BANK[ctx.self]}.`)
}

function snapshot(state, ctx) {
  if (state.recorded !== null)
    return ctx.say(`${ctx.self} has already recorded its balance.`)
  state.recorded = state.balance
  state.recording = [...ctx.peers]
  // A marker separates the messages sent before the snapshot from later ones.
  ctx.broadcast({ type: 'marker' })
  ctx.say(`${ctx.self} records its balance of $${state.balance} and sends markers.`)
}
