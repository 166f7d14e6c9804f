// Single-decree Paxos: two proposers and three acceptors choose one value.
const ACCEPTORS = ['A1', 'A2', 'A3']
const OWN_VALUE = { P1: 'red', P2: 'blue' }

export default {
  nodes: ['P1', 'P2', ...ACCEPTORS],
  // maxBal is the highest ballot that an acceptor has promised. maxVBal and
  // maxVal are the ballot and the value that it accepted last. `highest` is
  // the [maxVBal, maxVal] with the highest ballot in a proposer's promises.
  init: (id) => ACCEPTORS.includes(id)
    ? { maxBal: 0, maxVBal: 0, maxVal: null }
    : { ballot: 0, phase: 0, replies: [], highest: null, chosen: null },
  durable: ['maxBal', 'maxVBal', 'maxVal', 'ballot', 'chosen'],

  onStart(state, ctx) {
    if (ctx.self === 'P1') propose(state, ctx)
    if (ctx.self === 'P2') ctx.setTimer('propose', 100) // milliseconds
  },
  onTimer(state, _name, ctx) { propose(state, ctx) },
  onMessage(state, message, from, ctx) {
    if (ACCEPTORS.includes(ctx.self)) acceptor(state, message, from, ctx)
    else proposer(state, message, from, ctx)
  },
  commands: { propose: { nodes: ['P1', 'P2'], run: propose } },

  invariants: {
    Agreement: ([p1, p2]) => !p1.chosen || !p2.chosen || p1.chosen === p2.chosen,
  },
}

function propose(state, ctx) {
  // P1 uses odd ballots and P2 uses even ballots, so each ballot is unique.
  const ballot = state.ballot + (ctx.self === 'P1' && !state.ballot ? 1 : 2)
  Object.assign(state, { ballot, phase: 1, replies: [], highest: null })
  ctx.clearTimer('propose')
  for (const node of ACCEPTORS) ctx.send(node, { type: 'prepare', ballot })
  ctx.say(`${ctx.self} asks the acceptors to promise ballot ${ballot}.`)
}

function acceptor(state, { type, ballot, value }, from, ctx) {
  const { maxBal, maxVBal, maxVal } = state
  if (type === 'prepare' && ballot > maxBal) {
    state.maxBal = ballot
    ctx.send(from, { type: 'promise', ballot, maxVBal, maxVal })
    ctx.say(`${ctx.self} promises to ignore ballots below ${ballot}.`)
  } else if (type === 'accept' && ballot >= maxBal) {
    Object.assign(state, { maxBal: ballot, maxVBal: ballot, maxVal: value })
    ctx.send(from, { type: 'accepted', ballot, value })
    ctx.say(`${ctx.self} accepts ${value}: it has promised no higher ballot.`)
  } else ctx.say(`${ctx.self} ignores ${from}: it promised ballot ${maxBal}.`)
}

function proposer(state, { type, ballot, ...reply }, from, ctx) {
  const phase = type === 'promise' ? 1 : 2
  if (ballot !== state.ballot || phase !== state.phase)
    return ctx.say(`${ctx.self} no longer needs the reply from ${from}.`)
  if (!state.replies.includes(from)) state.replies.push(from)
  if (reply.maxVBal > (state.highest?.[0] ?? 0))
    state.highest = [reply.maxVBal, reply.maxVal]
  if (state.replies.length <= ACCEPTORS.length / 2)
    return ctx.say(`${ctx.self} has one reply, which is not a majority.`)
  if (phase === 2) {
    Object.assign(state, { phase: 0, replies: [], chosen: reply.value })
    return ctx.say(`${ctx.self} learns that ${reply.value} is chosen.`)
  }
  // Break it: always use OWN_VALUE[ctx.self], and run the model checker.
  const value = state.highest?.[1] ?? OWN_VALUE[ctx.self]
  Object.assign(state, { phase: 2, replies: [] })
  for (const node of ACCEPTORS) ctx.send(node, { type: 'accept', ballot, value })
  ctx.say(`${ctx.self} has a majority of promises, so it proposes ${value}.`)
}
