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
  pseudocode: {
    proposer: {
      prepare: 'send prepare(n) to all',
      wait: 'wait for a majority of promises',
      reported: 'if a promise reports a value',
      adopt: '  v = value of highest ballot',
      own: 'else v = own value',
      accept: 'send accept(n, v) to all',
      learn: 'if a majority accepts, learn v',
    },
    acceptor: {
      onPrepare: 'on prepare(n) with n > promised',
      promise: '  promised = n',
      report: '  report the last accepted value',
      onAccept: 'on accept(n, v) with n ≥ promised',
      store: '  accept v in ballot n',
      ignore: 'ignore any other message',
    },
  },
  view: {
    colors: { red: 'value-red', blue: 'value-blue' },
    node: (state, id) => ACCEPTORS.includes(id) ? viewAcceptor(state) : viewProposer(state, id),
    message: ({ type, ballot, value, last }) => ({
      label: `${type}(${ballot})`,
      fields: type === 'promise' ? { accepted: last?.[1] ?? 'none' } : { value },
    }),
    sets: findMajority,
  },
  conclusion,
}

function propose(state, ctx) {
  // P1 uses odd ballots and P2 uses even ballots, so each ballot is unique.
  const ballot = state.ballot + (ctx.self === 'P1' && !state.ballot ? 1 : 2)
  Object.assign(state, { ballot, phase: 1, promises: [], accepts: [], highest: null })
  ctx.clearTimer('propose')
  for (const node of ACCEPTORS) ctx.send(node, { type: 'prepare', ballot })
  ctx.line('prepare', `n = ${ballot}`)
  ctx.say(`${ctx.self} asks the acceptors to promise ballot ${ballot}.`)
}

function acceptor(state, { type, ballot, value }, from, ctx) {
  const { promised, acceptedBallot, acceptedValue } = state
  if (type === 'prepare' && ballot > promised) {
    state.promised = ballot
    const last = acceptedBallot ? [acceptedBallot, acceptedValue] : null
    ctx.send(from, { type: 'promise', ballot, last })
    ctx.line('onPrepare', `${ballot} > ${promised}`)
    ctx.line('promise', ballot)
    ctx.line('report', acceptedValue ?? 'none')
    ctx.say(`${ctx.self} promises to ignore ballots below ${ballot}.`)
  } else if (type === 'accept' && ballot >= promised) {
    state.promised = state.acceptedBallot = ballot
    state.acceptedValue = value
    ctx.send(from, { type: 'accepted', ballot, value })
    ctx.line('onAccept', `${ballot} ≥ ${promised}`)
    ctx.line('store', value)
    ctx.say(`${ctx.self} accepts ${value}: it has promised no higher ballot.`)
  } else {
    ctx.line('ignore', `promised ${promised}`)
    ctx.say(`${ctx.self} ignores ${from}: it promised ballot ${promised}.`)
  }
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
  ctx.line(phase === 1 ? 'wait' : 'learn', replies.join(', '))
  if (!isMajority(replies))
    return ctx.say(`${ctx.self} has one reply, which is not a majority.`)
  if (phase === 2) {
    Object.assign(state, { phase: 0, chosen: reply.value })
    return ctx.say(`${ctx.self} learns that ${reply.value} is chosen.`)
  }
  const value = valueToPropose(state, ctx.self)
  state.phase = 2
  for (const node of ACCEPTORS) ctx.send(node, { type: 'accept', ballot, value })
  ctx.line('accept')
  ctx.line('reported', state.highest ? 'yes' : 'no')
  ctx.line(value === state.highest?.[1] ? 'adopt' : 'own', value)
  ctx.say(`${ctx.self} has a majority of promises, so it proposes ${value}.`)
}

function valueToPropose(state, id) {
  // Break it: always return OWN_VALUE[id], and run the model checker.
  return state.highest?.[1] ?? OWN_VALUE[id]
}

function viewProposer(state, id) {
  const { ballot, phase, chosen } = state
  const resting = chosen ? ['Done', 'done'] : ['Idle', 'idle']
  return {
    role: 'Proposer', group: 'proposers',
    status: [resting, ['Preparing', 'waiting'], ['Proposing', 'working']][phase],
    fields: {
      Ballot: ballot || 'none',
      Proposal: phase === 2 ? valueToPropose(state, id) : (phase === 0 && chosen) || OWN_VALUE[id],
    },
  }
}

function viewAcceptor({ promised, acceptedBallot, acceptedValue }) {
  return {
    role: 'Acceptor', group: 'acceptors',
    status: promised ? [acceptedBallot === promised ? 'Accepted' : 'Promised', 'done'] : 'Idle',
    fields: {
      Promised: promised ? `ballot ${promised}` : 'none',
      Accepted: acceptedValue ? `${acceptedValue} in ballot\u00a0${acceptedBallot}` : 'none',
    },
  }
}

// Outlines the majority that the node of this step counts on, or belongs to.
function findMajority({ ballot, promises = [], accepts, promised, acceptedBallot }, [, , ...acceptors]) {
  const voters = ACCEPTORS.filter((_, i) => promised && acceptedBallot === promised &&
    acceptors[i].acceptedBallot === promised)
  const [nodes, text] = promised ? [voters, `accepted ballot ${promised}`]
    : accepts?.length ? [accepts, `accepted ballot ${ballot}`] : [promises, `promised ballot ${ballot}`]
  if (isMajority(nodes)) return [{ nodes, label: `Majority: ${nodes.length} of 3 ${text}` }]
}

// Explains the end of a run. The page adds the faults that changed the *result*.
function conclusion(all, run) {
  const { events, formatNodes } = run
  const accepts = events.filter((e) =>
    e.message?.type === 'accept' && e.state?.acceptedBallot === e.message.ballot)
  const votersOf = (ballot, step) => ACCEPTORS.filter((node) =>
    accepts.some((e) => e.node === node && e.message.ballot === ballot && e.step <= step))
  const wins = accepts.filter((e) => isMajority(votersOf(e.message.ballot, e.step)))
  const proposalOf = (ballot) => events.find((e) => e.state?.ballot === ballot && e.state.phase === 2)

  if (wins.length === 0) {
    const last = Math.max(0, ...events.map((e) => e.state?.ballot ?? 0))
    if (!run.isIdle) return
    if (last === 0) return '*No value is chosen*, because no proposer started a ballot.'
    const missing = proposalOf(last) ? 'was not accepted by' : 'did not get promises from'
    return `*No value is chosen*, because the last ballot, ballot ${last}, ${missing} a majority of the acceptors.`
  }
  const [{ from: winner, step, message: { ballot, value } }] = wins
  const rival = wins.find((e) => e.message.value !== value)
  if (rival && proposalOf(rival.message.ballot)?.state.highest?.[1] === value)
    return `*Both ${value} and ${rival.message.value} are chosen*, because [${rival.from}] ignored a promise ` +
      `that reported ${value}, and proposed its own value in ballot ${rival.message.ballot}.`
  if (rival || run.violated.length > 0 || !run.isIdle) return

  const unaware = run.nodes.filter((node, i) => all[i].chosen === null && !run.crashed.includes(node) &&
    run.lost.some((m) => m.from === node || m.node === node))
  if (unaware.length > 0)
    return `*${formatNodes(unaware)} ${unaware.length > 1 ? 'do' : 'does'} not learn that ${value} is chosen*, ` +
      `because no ballot of [${unaware[0]}] got replies from a majority in both phases.`
  const outcome = `*The value ${value} is chosen*`
  if (ballot === 1)
    return `${outcome}, because ${formatNodes(votersOf(ballot, step))}, a majority of the acceptors, accepted it in ballot 1.`
  const reported = proposalOf(ballot)?.state.highest?.[1]
  return `${outcome}, because ${reported ? `a promise reported ${reported}` : 'no promise reported a value'} ` +
    `in ballot ${ballot}, and a majority then accepted the proposal of [${winner}].`
}
