// Two-phase commit: all participants commit a transaction, or none does.
const PARTICIPANTS = ['P1', 'P2', 'P3']
const CUSTOMERS = { P1: 'Alice', P2: 'Bob', P3: 'Carol' } // each participant is a bank

export default {
  nodes: ['C', ...PARTICIPANTS], // C is the coordinator
  init: (id) => id === 'C' ? { decision: null, waitingFor: PARTICIPANTS }
                           : { decision: null, vote: null, blocked: false },
  // Break it: remove 'vote', and run the model checker with 1 crash.
  durable: ['decision', 'vote'], // these fields survive a crash

  onStart(_state, ctx) {
    ctx.setTimer('timeout', 100) // milliseconds
    if (ctx.self !== 'C')
      return ctx.say(`${ctx.self} starts a timer to limit its wait for C.`)
    ctx.broadcast({ type: 'prepare' })
    ctx.line('prepare')
    ctx.say('Coordinator C asks each participant whether it can commit.')
  },
  onMessage(state, { type }, from, ctx) {
    if (state.decision) {
      if (type === 'query') ctx.send(from, { type: state.decision })
      ctx.say(`${ctx.self} has already decided to ${state.decision}.`)
    } else if (type === 'prepare') {
      state.vote ??= ctx.choose(['yes', 'no'])
      ctx.send('C', { type: state.vote })
      ctx.line('vote', state.vote)
      if (state.vote === 'yes') ctx.line('lock')
      if (state.vote === 'no') decide(state, 'abort', 'it votes no', ctx)
      else ctx.say(`${ctx.self} votes yes, so it may no longer abort alone.`)
    } else if (type === 'yes') {
      state.waitingFor = state.waitingFor.filter((node) => node !== from)
      ctx.line('collect', `${PARTICIPANTS.length - state.waitingFor.length} of ${PARTICIPANTS.length}`)
      if (state.waitingFor.length > 0) ctx.say(`C counts ${from}'s yes vote.`)
      else decide(state, 'commit', 'all participants voted yes', ctx)
    } else if (type === 'no') decide(state, 'abort', `${from} voted no`, ctx)
    else if (type === 'query') ctx.say(`C has no decision for ${from} yet.`)
    else decide(state, type, `C has decided to ${type}`, ctx, 'obey')
  },
  onTimer(state, _name, ctx) {
    if (state.vote === 'yes') askCoordinator(state, ctx)
    else decide(state, 'abort', 'it has waited too long', ctx)
  },
  onRecover(state, ctx) {
    if (state.decision) {
      if (ctx.self === 'C') announce(state.decision, ctx)
      ctx.say(`${ctx.self} restarts with the decision to ${state.decision}.`)
    } else if (state.vote === 'yes') askCoordinator(state, ctx)
    else decide(state, 'abort', 'its disk has no vote or decision', ctx, 'restart')
  },

  invariants: {
    Agreement: (all) => !all.some((s) => s.decision === 'commit')
                     || !all.some((s) => s.decision === 'abort'),
    Validity: (all) => !all.some((s) => s.decision === 'commit')
                    || !all.some((s) => s.vote === 'no'),
  },
  // Checked when nothing more can happen. One crash and three timeouts break
  // it, because two-phase commit blocks while the coordinator is down.
  eventually: {
    SomeNodeDecides: (all, crashed) => crashed.length === all.length ||
      ['C', ...PARTICIPANTS].some((id, i) => all[i].decision && !crashed.includes(id)),
  },
  pseudocode: {
    coordinator: {
      prepare: 'send prepare to all',
      collect: 'wait for all votes',
      commit: 'if all are yes: store commit',
      abort: 'on no or timeout: store abort',
      announce: 'send the decision to all',
      restart: 'on restart without one: abort',
    },
    participant: {
      vote: 'on prepare: store and send a vote',
      lock: '  if yes: keep the locks',
      block: 'on timeout after yes: ask C, wait',
      giveUp: 'without a yes vote: abort',
      obey: 'on a decision: apply it, unlock',
    },
  },
  view: {
    colors: Object.fromEntries(Object.values(CUSTOMERS).map((name) => [`${name}’s account`, 'value-plum'])),
    node: (state, id) => id === 'C' ? viewCoordinator(state) : viewParticipant(state, CUSTOMERS[id]),
    message: ({ type }) => ({ label: type === 'query' ? 'commit or abort?' : type }),
    sets(_state, [, ...participants]) {
      const nodes = PARTICIPANTS.filter((_, i) => participants[i].blocked)
      if (nodes.length > 0) return [{ nodes, label: 'Blocked, so other transactions must wait' }]
    },
  },
  conclusion,
}

function decide(state, decision, reason, ctx, line = decision) {
  state.decision = decision
  ctx.clearTimer('timeout')
  if (ctx.self === 'C') announce(decision, ctx)
  else state.blocked = false
  ctx.line(ctx.self === 'C' || line === 'obey' ? line : 'giveUp')
  ctx.say(`${ctx.self} ${decision}s, because ${reason}.`)
}

function announce(decision, ctx) {
  ctx.broadcast({ type: decision })
  ctx.line('announce', decision)
}

function askCoordinator(state, ctx) {
  state.blocked = true
  ctx.send('C', { type: 'query' })
  ctx.line('block')
  ctx.say(`${ctx.self} is blocked: it voted yes, so only C can decide.`)
}

const STATUS_AFTER = { commit: ['Committed', 'done'], abort: ['Aborted', 'done'] }

function viewCoordinator({ decision, waitingFor }) {
  const votes = PARTICIPANTS.filter((id) => !waitingFor.includes(id))
  return {
    role: 'Coordinator', group: 'coordinator',
    status: STATUS_AFTER[decision] ?? ['Waiting', 'waiting'],
    fields: { Transfer: 'Alice pays Bob and Carol', 'Yes votes': votes.join(', ') || 'none', Decision: decision },
  }
}

function viewParticipant({ decision, vote, blocked }, customer) {
  const undecided = blocked ? ['Blocked', 'blocked'] : vote ? ['Prepared', 'waiting'] : 'Idle'
  return {
    role: `${customer}’s bank`, group: 'participants',
    status: STATUS_AFTER[decision] ?? undecided,
    fields: {
      Lock: vote === 'yes' && !decision ? `${customer}’s account` : 'none',
      Vote: vote,
      Decision: decision ?? 'unknown',
    },
  }
}

// Explains the end of a run. The page adds the faults that changed the *result*.
function conclusion(all, run) {
  const { events, formatNodes } = run
  const stateOf = (node) => all[run.nodes.indexOf(node)]
  const decisionAt = (node) => events.find((e) => e.node === node && e.state?.decision)
  const { decision } = stateOf('C')
  const forgetful = PARTICIPANTS.find((p) =>
    decisionAt(p)?.kind === 'recover' && events.some((e) => e.node === p && e.state?.vote === 'yes'))
  if (forgetful && decision === 'commit')
    return `*The nodes disagree*, because the vote is not durable, so [${forgetful}] forgot its yes vote ` +
      'and aborted while [C] committed.'
  if (run.violated.length > 0 || !run.isIdle) return

  const blocked = PARTICIPANTS.filter((p) => stateOf(p).blocked)
  if (blocked.length > 0)
    return `*${formatNodes(blocked)} ${blocked.length > 1 ? 'are' : 'is'} blocked*, because ` +
      (decision ? `the decision to ${decision} never arrived` : '[C] never decided') +
      ', and after voting yes a participant can neither commit nor abort alone.'
  if (!decision) return '*Nothing commits*, because [C] never decided.'

  const decided = decisionAt('C')
  if (decided.kind === 'recover') return '*The transaction aborts*, because [C] found no decision on its disk.'
  if (decided.kind === 'timer')
    return '*The transaction aborts*, because [C] needs every vote to commit, ' +
      `and it timed out without the vote of ${formatNodes(decided.state.waitingFor)}.`
  const absent = PARTICIPANTS.filter((p) => !stateOf(p).decision)
  if (absent.length > 0)
    return `*The decision to ${decision} does not reach ${formatNodes(absent)}*, because [C] has stored ` +
      'the decision, but does not wait for acknowledgments.'
  return decision === 'commit'
    ? '*The transaction commits*, because every participant voted yes.'
    : `*The transaction aborts*, because [${decided.from}] voted no.`
}
