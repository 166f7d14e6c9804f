import { type MutationCase, modelCheck, scenarioOf, violatedInSearch } from './support.ts'

const three = { bits: 6, nodes: [20, 44, 58], keys: { 10: 'a', 46: 'b' } }
const withLists = { ...three, successors: 2 }
const join = { do: 'join', node: 50, via: 58 }
const fail = { do: 'crash', node: 44 }
const maintenance = ['stabilize', 'checkPredecessor'].map((verb) => ({ do: verb, node: 'all' }))

/** Operations run one after another, and any node may stabilize at any time. */
export const chordCases: readonly MutationCase[] = [
  ['stabilize.if=withSelf', three, join, 'AtMostOneRing', 2],
  ['stabilize.adopt', three, join, 'SuccessorsCorrect', 2],
  ['stabilize.notify', three, join, 'SuccessorsCorrect', 1],
  ['notify.if=nilOnly', three, join, 'SuccessorsCorrect', 1],
  ['notify.transfer', three, join, 'EveryKeyFound', 3],
  ['check.nil', withLists, fail, 'SuccessorsCorrect', 1],
  ['left.successor', three, { do: 'leave', node: 44 }, 'SuccessorsCorrect', 1],
  ['rectify.query', { ...withLists, variant: 'corrected' }, fail, 'PredecessorsCorrect', 3],
].map(([mutation, config, action, property, depth]) => {
  const may = maintenance.slice(0, config.variant === undefined ? 2 : 1)
  return {
    ...violatedInSearch(mutation, scenarioOf('chord', config, [action], { may }), property, depth),
    observe: modelCheck({ property, settles: true }),
  }
})
