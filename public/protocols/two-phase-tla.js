// Lamport's specification of two-phase commit, written as one node that holds the whole state. Source:
// https://github.com/tlaplus/Examples/blob/master/specifications/transaction_commit/TwoPhase.tla
// It has 288 reachable states with 3 participants, and 8,832 with 5 participants.
const PARTICIPANTS = 3
const RM = Array.from({ length: PARTICIPANTS }, (_, i) => `r${i + 1}`) // resource managers

export default {
  nodes: ['Model'],
  // tmPrepared and msgs are sets, stored as objects. A message stays in msgs forever.
  init: () => ({
    rmState: Object.fromEntries(RM.map((rm) => [rm, 'working'])),
    tmState: 'init',
    tmPrepared: {},
    msgs: {},
  }),
  onStart: requestNextStep,
  onMessage(state, _message, _from, ctx) {
    const action = ctx.choose(enabledActions(state))
    takeAction(state, ...action.split(' '))
    ctx.line(...action.split(' '))
    ctx.say(`The model takes the action ${action}.`)
    requestNextStep(state, ctx)
  },
  invariants: {
    Consistent: ([{ rmState }]) =>
      !RM.some((rm) => rmState[rm] === 'committed') || !RM.some((rm) => rmState[rm] === 'aborted'),
  },
  pseudocode: {
    TPNext: {
      TMCommit: 'TM: if all have prepared, commit',
      TMAbort: 'TM: abort',
      TMRcvPrepared: 'TM: receive Prepared',
      RMPrepare: 'RM: prepare',
      RMChooseToAbort: 'RM: abort alone',
      RMRcvCommitMsg: 'RM: receive Commit',
      RMRcvAbortMsg: 'RM: receive Abort',
    },
  },
  view: {
    node: ({ rmState, tmState, msgs }) => ({
      status: tmState === 'init' ? ['Undecided', 'waiting'] : [msgs.Commit ? 'Commit' : 'Abort', 'done'],
      fields: rmState,
    }),
  },
  conclusion,
}

// Whether this message is in flight follows from the state, so it adds no states.
function requestNextStep(state, ctx) {
  if (state.tmState === 'init' || enabledActions(state).length > 0) ctx.send(ctx.self, { type: 'next' })
}

// Actions that would change nothing are omitted, so that every run ends.
function enabledActions({ rmState, tmState, tmPrepared, msgs }) {
  const actions = []
  if (tmState === 'init') actions.push('TMAbort')
  if (tmState === 'init' && RM.every((rm) => tmPrepared[rm])) actions.push('TMCommit')
  for (const rm of RM) {
    if (tmState === 'init' && msgs[`Prepared ${rm}`] && !tmPrepared[rm]) actions.push(`TMRcvPrepared ${rm}`)
    if (rmState[rm] === 'working') actions.push(`RMPrepare ${rm}`, `RMChooseToAbort ${rm}`)
    if (msgs.Commit && rmState[rm] !== 'committed') actions.push(`RMRcvCommitMsg ${rm}`)
    if (msgs.Abort && rmState[rm] !== 'aborted') actions.push(`RMRcvAbortMsg ${rm}`)
  }
  return actions
}

function takeAction(state, name, rm) {
  if (name === 'TMCommit' || name === 'TMAbort') {
    state.tmState = 'done'
    state.msgs[name === 'TMCommit' ? 'Commit' : 'Abort'] = true
  } else if (name === 'TMRcvPrepared') state.tmPrepared[rm] = true
  else if (name === 'RMPrepare') {
    state.rmState[rm] = 'prepared'
    state.msgs[`Prepared ${rm}`] = true
  } else if (name === 'RMRcvCommitMsg') state.rmState[rm] = 'committed'
  else state.rmState[rm] = 'aborted' // RMChooseToAbort and RMRcvAbortMsg
}

// Explains the end of a run. If it returns nothing, the page writes the text.
function conclusion([{ msgs }], run) {
  if (run.violated.length > 0 || run.faults.length > 0) return
  if (msgs.Commit) return '*The transaction commits*, because every resource manager had prepared.'
  if (msgs.Abort) return '*The transaction aborts*, because the model took TMAbort, which needs no votes.'
}
