// Single-decree Paxos: two proposers and three acceptors choose one value.
const ACCEPTORS = ['A1', 'A2', 'A3']
const OWN_VALUE = { P1: 'red', P2: 'blue' }
const isMajority = (list) => list.length > ACCEPTORS.length / 2

export default {
  nodes: ['P1', 'P2', ...ACCEPTORS],
  // `promised` is the highest ballot that an acceptor has promised.
  // `highest` is the [acceptedBallot, acceptedValue] with the highest
  // ballot among the promises that a proposer has received.
  init: (id) => ACCEPTORS.includes(id)
    ? { promised: 0, acceptedBallot: 0, acceptedValue: null }
    : { ballot: 0, phase: 0, promises: [], accepts: [],
        highest: null, chosen: null },
  durable: ['promised', 'acceptedBallot', 'acceptedValue', 'ballot', 'chosen'],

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
    // A value that a proposer has learned is the only value that is chosen.
    Agreement([p1, p2, ...acceptors]) {
      const chosen = acceptors.find((a) => isMajority(
        acceptors.filter((b) => b.acceptedBallot === a.acceptedBallot)))
      const values = [p1.chosen, p2.chosen, chosen?.acceptedValue]
      return new Set(values.filter(Boolean)).size <= 1
    },
  },
}

function propose(state, ctx) {
  // P1 uses odd ballots and P2 uses even ballots, so each ballot is unique.
  const ballot = state.ballot + (ctx.self === 'P1' && !state.ballot ? 1 : 2)
  Object.assign(state, { ballot, phase: 1, promises: [], accepts: [], highest: null })
  ctx.clearTimer('propose')
  for (const node of ACCEPTORS) ctx.send(node, { type: 'prepare', ballot })
  ctx.say(`${ctx.self} asks the acceptors to promise ballot ${ballot}.`)
}

function acceptor(state, { type, ballot, value }, from, ctx) {
  const { promised, acceptedBallot, acceptedValue } = state
  if (type === 'prepare' && ballot > promised) {
    state.promised = ballot
    const last = acceptedBallot ? [acceptedBallot, acceptedValue] : null
    ctx.send(from, { type: 'promise', ballot, last })
    ctx.say(`${ctx.self} promises to ignore ballots below ${ballot}.`)
  } else if (type === 'accept' && ballot >= promised) {
    state.promised = state.acceptedBallot = ballot
    state.acceptedValue = value
    ctx.send(from, { type: 'accepted', ballot, value })
    ctx.say(`${ctx.self} accepts ${value}: it has promised no higher ballot.`)
  } else ctx.say(`${ctx.self} ignores ${from}: it promised ballot ${promised}.`)
}

function proposer(state, { type, ballot, ...reply }, from, ctx) {
  const phase = type === 'promise' ? 1 : 2
  if (ballot !== state.ballot || phase !== state.phase)
    return ctx.say(`${ctx.self} no longer needs the reply from ${from}.`)
  const replies = phase === 1 ? state.promises : state.accepts
  if (!replies.includes(from)) replies.push(from)
  replies.sort() // a fixed order leaves the model checker fewer states
  if (reply.last && reply.last[0] > (state.highest?.[0] ?? 0))
    state.highest = reply.last
  if (!isMajority(replies))
    return ctx.say(`${ctx.self} has one reply, which is not a majority.`)
  if (phase === 2) {
    Object.assign(state, { phase: 0, chosen: reply.value })
    return ctx.say(`${ctx.self} learns that ${reply.value} is chosen.`)
  }
  // Break it: always use OWN_VALUE[ctx.self], and run the model checker.
  const value = state.highest?.[1] ?? OWN_VALUE[ctx.self]
  state.phase = 2
  for (const node of ACCEPTORS) ctx.send(node, { type: 'accept', ballot, value })
  ctx.say(`${ctx.self} has a majority of promises, so it proposes ${value}.`)
}
