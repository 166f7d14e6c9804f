// Two-phase commit: all participants commit a transaction, or none does.
const PARTICIPANTS = ['P1', 'P2', 'P3']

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
    ctx.say('Coordinator C asks each participant whether it can commit.')
  },
  onMessage(state, { type }, from, ctx) {
    if (state.decision) {
      if (type === 'query') ctx.send(from, { type: state.decision })
      ctx.say(`${ctx.self} has already decided to ${state.decision}.`)
    } else if (type === 'prepare') {
      state.vote ??= ctx.choose(['yes', 'no'])
      ctx.send('C', { type: state.vote })
      if (state.vote === 'no') decide(state, 'abort', 'it votes no', ctx)
      else ctx.say(`${ctx.self} votes yes, so it may no longer abort alone.`)
    } else if (type === 'yes') {
      state.waitingFor = state.waitingFor.filter((node) => node !== from)
      if (state.waitingFor.length > 0) ctx.say(`C counts ${from}'s yes vote.`)
      else decide(state, 'commit', 'all participants voted yes', ctx)
    } else if (type === 'no') decide(state, 'abort', `${from} voted no`, ctx)
    else if (type === 'query') ctx.say(`C has no decision for ${from} yet.`)
    else decide(state, type, `C has decided to ${type}`, ctx)
  },
  onTimer(state, _name, ctx) {
    if (state.vote === 'yes') askCoordinator(state, ctx)
    else decide(state, 'abort', 'it has waited too long', ctx)
  },
  onRecover(state, ctx) {
    if (state.decision) {
      if (ctx.self === 'C') ctx.broadcast({ type: state.decision })
      ctx.say(`${ctx.self} restarts with the decision to ${state.decision}.`)
    } else if (state.vote === 'yes') askCoordinator(state, ctx)
    else decide(state, 'abort', 'its disk has no vote or decision', ctx)
  },

  invariants: {
    Agreement: (all) => !all.some((s) => s.decision === 'commit')
                     || !all.some((s) => s.decision === 'abort'),
    Validity: (all) => !all.some((s) => s.decision === 'commit')
                    || !all.some((s) => s.vote === 'no'),
  },
}

function decide(state, decision, reason, ctx) {
  state.decision = decision
  ctx.clearTimer('timeout')
  if (ctx.self === 'C') ctx.broadcast({ type: decision })
  else state.blocked = false
  ctx.say(`${ctx.self} ${decision}s, because ${reason}.`)
}

function askCoordinator(state, ctx) {
  state.blocked = true
  ctx.send('C', { type: 'query' })
  ctx.say(`${ctx.self} is blocked: it voted yes, so only C can decide.`)
}
