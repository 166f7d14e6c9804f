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
      ctx.line('close', from)
      if (state.recorded === null) snapshot(state, ctx)
      else ctx.say(`${ctx.self} stops recording the channel from ${from}.`)
      state.recording = state.recording.filter((node) => node !== from)
      return
    }
    state.balance += amount
    ctx.line('deposit', `$${state.balance}`)
    if (state.recording.includes(from)) {
      state.inChannels += amount
      ctx.line('count', `$${amount}`)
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
  pseudocode: {
    bank: {
      transfer: 'send $10 to the next bank',
      record: 'at first marker: record balance',
      markers: '  send a marker on each channel',
      close: 'on marker: stop recording channel',
      deposit: 'on transfer: add it to the balance',
      count: '  if recording: count it too',
    },
  },
  view: {
    node: ({ balance, recorded, inChannels, recording }) => ({
      role: 'Bank',
      status: recorded === null ? 'Idle' : recording.length > 0 ? ['Recording', 'working'] : ['Done', 'done'],
      fields: {
        Balance: `$${balance}`,
        Recorded: recorded === null ? 'none' : `$${recorded}`,
        'In channels': `$${inChannels}`,
        'Awaits marker': recording.join(', ') || 'none',
      },
    }),
    message: ({ type, amount }) => ({ label: amount ? `$${amount}` : type }),
  },
  conclusion,
}

function transfer(state, ctx) {
  if (state.balance < 10) return ctx.say(`${ctx.self} has no money to send.`)
  state.balance -= 10
  ctx.send(NEXT_BANK[ctx.self], { type: 'transfer', amount: 10 })
  ctx.line('transfer')
  ctx.say(`${ctx.self} sends $10 to ${NEXT_BANK[ctx.self]}.`)
}

function snapshot(state, ctx) {
  if (state.recorded !== null)
    return ctx.say(`${ctx.self} has already recorded its balance.`)
  state.recorded = state.balance
  state.recording = [...ctx.peers]
  // A marker separates the messages sent before the snapshot from later ones.
  ctx.broadcast({ type: 'marker' })
  ctx.line('record', `$${state.balance}`)
  ctx.line('markers')
  ctx.say(`${ctx.self} records its balance of $${state.balance} and sends markers.`)
}

// Explains the end of a run. The page adds the faults that changed the *result*.
function conclusion(all, run) {
  const { events, nodes } = run
  if (all.every((s) => s.recorded === null))
    return run.isIdle ? '*No snapshot is taken*, because [A] never started one.' : undefined
  const waiting = nodes.find((_, i) => all[i].recorded === null || all[i].recording.length > 0)
  if (waiting) {
    const awaited = run.lost.find(({ message, node, from }) => message.type === 'marker' &&
      !events.some((e) => e.kind === 'message' && e.message.type === 'marker' && e.node === node && e.from === from))
    return awaited && `*The snapshot never completes*, because [${awaited.node}] needs a marker from [${awaited.from}], ` +
      'and no marker is sent again.'
  }
  const sum = (field) => all.reduce((total, s) => total + s[field], 0)
  const total = sum('recorded') + sum('inChannels')
  // On each channel, the transfers sent before the marker must be those that arrive before it.
  for (const from of nodes) {
    const to = NEXT_BANK[from]
    const own = events.filter((e) => e.node === from && e.state?.recorded === null)
    const sent = own.filter((e, i) => e.state.balance < (own[i - 1]?.state.balance ?? 100)).length
    const arrivals = events.filter((e) => e.kind === 'message' && e.from === from && e.node === to)
    const arrived = arrivals.findIndex((e) => e.message.type === 'marker')
    if (arrived === sent) continue
    const outcome = total === 300 ? '*The snapshot has $300 only by chance*'
      : `*The snapshot counts $${total} instead of $300*`
    return `${outcome}, because [${from}] sent ${sent} transfer${sent === 1 ? '' : 's'} before its marker, ` +
      `but [${to}] received ${arrived} before that marker.`
  }
  if (total !== 300) return
  return '*The snapshot counts all $300*, because each marker separated the earlier transfers from the later ones: ' +
    `$${sum('recorded')} in banks, $${sum('inChannels')} in channels.`
}
