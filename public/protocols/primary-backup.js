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
    ctx.line('retry')
    ctx.say(`${ctx.self} has no reply in time, so the request goes to S2.`)
  },
  onMessage(state, message, from, ctx) {
    if (ctx.self === 'S1') return firstServer(state, message, from, ctx)
    if (ctx.self === 'S2') return secondServer(state, message, from, ctx)
    state.tickets = [...state.tickets, message.ticket].sort((a, b) => a - b)
    ctx.clearTimer('timeout')
    ctx.line('keep')
    ctx.say(`${ctx.self} receives ticket ${message.ticket} from ${from}.`)
  },
  commands: { request: { nodes: ['Alice', 'Bob'], run: request } },

  invariants: {
    UniqueTickets: ([alice, bob]) =>
      !alice.tickets.some((ticket) => bob.tickets.includes(ticket)),
  },
  pseudocode: {
    client: { ask: 'ask the server for a ticket', retry: 'on timeout: ask S2 instead', keep: 'on ticket: keep it' },
    'server S1': {
      replicate: 'on request: send next ticket to S2',
      reply: 'on ack: give it to the client',
      retire: 'on refuse: stop serving',
    },
    'server S2': {
      takeOver: 'on request: take over, give a ticket',
      refuse: 'on replicate: refuse if primary',
      store: '  else store the ticket, send ack',
    },
  },
  view: {
    node: ({ role, lastTicket, server, tickets }) => role ? {
      role: 'Server', group: 'servers',
      status: { primary: ['Primary', 'working'], backup: ['Backup', 'waiting'], retired: 'Retired' }[role],
      fields: { 'Last ticket': lastTicket || 'none' },
    } : {
      role: 'Client', group: 'clients',
      fields: { Server: server, Tickets: tickets.join(', ') || 'none' },
    },
    message: ({ type, ticket, client }) => ({ label: ticket ? `${type}(${ticket})` : type, fields: { for: client } }),
  },
  conclusion,
}

function request(state, ctx) {
  ctx.send(state.server, { type: 'request' })
  ctx.setTimer('timeout', 60) // milliseconds
  ctx.line('ask')
  ctx.say(`${ctx.self} asks ${state.server} for a ticket.`)
}

function firstServer(state, { type, client, ticket }, from, ctx) {
  if (type === 'ack') {
    ctx.send(client, { type: 'ticket', ticket })
    ctx.line('reply')
    ctx.say(`S1 replies to ${client}, because S2 has stored ticket ${ticket}.`)
  } else if (type === 'refuse') {
    state.role = 'retired'
    ctx.line('retire')
    ctx.say('S1 stops being the primary, because S2 has taken over.')
  } else if (state.role === 'primary') {
    state.lastTicket++
    ctx.send('S2', { type: 'replicate', client: from, ticket: state.lastTicket })
    ctx.line('replicate')
    ctx.say(`S1 replicates ticket ${state.lastTicket} before it replies.`)
  } else ctx.say(`S1 ignores ${from}, because it is no longer the primary.`)
}

function secondServer(state, { type, client, ticket }, from, ctx) {
  if (type === 'request') {
    state.role = 'primary'
    state.lastTicket++
    ctx.send(from, { type: 'ticket', ticket: state.lastTicket })
    ctx.line('takeOver')
    return ctx.say(`S2 acts as the primary and gives ${from} a ticket.`)
  }
  // Break it: replace this condition with false, and run the model checker.
  if (state.role === 'primary') {
    ctx.send('S1', { type: 'refuse' })
    ctx.line('refuse')
    return ctx.say(`S2 refuses ticket ${ticket}, because it has replaced S1.`)
  }
  state.lastTicket = Math.max(state.lastTicket, ticket)
  ctx.send('S1', { type: 'ack', client, ticket })
  ctx.line('store')
  ctx.say(`S2 stores ticket ${ticket} and acknowledges it.`)
}

// Explains the end of a run. The page adds the faults that changed the *result*.
function conclusion([alice, bob], run) {
  const { events, lost } = run
  const received = (type) => events.filter((e) => e.kind === 'message' && e.message.type === type)
  const takeover = received('request').find((e) => e.node === 'S2')
  const shared = alice.tickets.find((ticket) => bob.tickets.includes(ticket))
  if (takeover && received('ticket').some((e) => e.from === 'S1' && e.message.ticket === shared))
    return `*Alice and Bob both have ticket ${shared}*, because [S2] took over without stopping [S1], ` +
      'so both servers gave it out.'
  if (run.violated.length > 0 || !run.isIdle) return

  for (const [client, { tickets }] of Object.entries({ Alice: alice, Bob: bob })) {
    const own = events.filter((e) => e.node === client)
    const requests = own.filter((e) => e.kind === 'command' || (e.kind === 'start' && client === 'Alice'))
    if (tickets.length > requests.length)
      return `*${client} gets more tickets than requested*, because one request was answered twice, ` +
        'and no node detects that.'
    if (tickets.length === requests.length) continue
    const outcome = `*${client} gets no ticket for a request*`
    if (own.some((e) => e.kind === 'timer') && lost.some((m) => [client, 'S2'].every((id) => [m.from, m.node].includes(id))))
      return `${outcome}, because [${client}] timed out and asked [S2] only once, without getting a reply.`
    return `${outcome}, because [${client}] got no reply and did not ask again.`
  }
  if (!takeover) return '*Every ticket is unique*, because only [S1] gave out tickets, after [S2] had stored each one.'
  return `*Every ticket is unique*, because [S2] took over when [${takeover.from}] timed out, ` +
    (received('refuse').length > 0 ? 'and refused the old primary.' : 'and continued from its copy of the counter.')
}
