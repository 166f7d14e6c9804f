// Primary-backup replication: two servers give numbered tickets to two
// clients. The backup takes over when a client gets no reply from the primary.
export default {
  nodes: ['Alice', 'Bob', 'S1', 'S2'],
  init(id) {
    if (id === 'S1') return { role: 'primary', lastTicket: 0 }
    if (id === 'S2') return { role: 'backup', lastTicket: 0 }
    return { server: 'S1', tickets: [] }
  },
  durable: ['role', 'lastTicket', 'tickets'],

  onStart(state, ctx) {
    if (ctx.self === 'Alice') request(state, ctx)
  },
  onTimer(state, _name, ctx) {
    state.server = 'S2'
    ctx.send('S2', { type: 'request' })
    ctx.say(`${ctx.self} has no reply in time, so the request goes to S2.`)
  },
  onMessage(state, message, from, ctx) {
    if (ctx.self === 'S1') return firstServer(state, message, from, ctx)
    if (ctx.self === 'S2') return secondServer(state, message, from, ctx)
    state.tickets = [...state.tickets, message.ticket].sort((a, b) => a - b)
    ctx.clearTimer('timeout')
    ctx.say(`${ctx.self} receives ticket ${message.ticket} from ${from}.`)
  },
  commands: { request: { nodes: ['Alice', 'Bob'], run: request } },

  invariants: {
    UniqueTickets: ([alice, bob]) =>
      !alice.tickets.some((ticket) => bob.tickets.includes(ticket)),
  },
}

function request(state, ctx) {
  ctx.send(state.server, { type: 'request' })
  ctx.setTimer('timeout', 60) // milliseconds
  ctx.say(`${ctx.self} asks ${state.server} for a ticket.`)
}

function firstServer(state, { type, client, ticket }, from, ctx) {
  if (type === 'ack') {
    ctx.send(client, { type: 'ticket', ticket })
    ctx.say(`S1 replies to ${client}, because S2 has stored ticket ${ticket}.`)
  } else if (type === 'refuse') {
    state.role = 'retired'
    ctx.say('S1 stops being the primary, because S2 has taken over.')
  } else if (state.role === 'primary') {
    state.lastTicket++
    ctx.send('S2', { type: 'replicate', client: from, ticket: state.lastTicket })
    ctx.say(`S1 replicates ticket ${state.lastTicket} before it replies.`)
  } else ctx.say(`S1 ignores ${from}, because it is no longer the primary.`)
}

function secondServer(state, { type, client, ticket }, from, ctx) {
  if (type === 'request') {
    state.role = 'primary'
    state.lastTicket++
    ctx.send(from, { type: 'ticket', ticket: state.lastTicket })
    return ctx.say(`S2 acts as the primary and gives ${from} a ticket.`)
  }
  // Break it: replace this condition with false, and run the model checker.
  if (state.role === 'primary') {
    ctx.send('S1', { type: 'refuse' })
    return ctx.say(`S2 refuses ticket ${ticket}, because it has replaced S1.`)
  }
  state.lastTicket = Math.max(state.lastTicket, ticket)
  ctx.send('S1', { type: 'ack', client, ticket })
  ctx.say(`S2 stores ticket ${ticket} and acknowledges it.`)
}
