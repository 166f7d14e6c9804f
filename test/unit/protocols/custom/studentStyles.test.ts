/** @module-tag slow */
import { describe, expect, test } from 'vitest'
import { check } from '../../../../src/index.ts'

// Each protocol is written in another style. `correct` is safe, and `broken` replaces some of its text with a bug.
const SUPPORTED_STYLES = {
  'a class that wraps the state': {
    correct: `class Server {
        #state
        constructor(state) { this.#state = state }
        acquire(client, ctx) { if (this.#state.queue.push(client) === 1) ctx.send(client, 'grant') }
      }
      export default {
        nodes: ['S', 'A', 'B'], init: () => ({ queue: [], held: false }),
        onStart(state, ctx) { if (ctx.self !== 'S') ctx.send('S', 'acquire') },
        onMessage(state, text, from, ctx) { if (text === 'grant') state.held = true; else new Server(state).acquire(from, ctx) },
        invariants: { Mutex: (all) => all.filter(({ held }) => held).length <= 1 } }`,
    broken: ['=== 1', '>= 1'],
  },
  'a factory with settings in a closure': {
    correct: `function election(nodes, { quorum }) {
        const candidates = nodes.slice(0, 2)
        const hasWon = (state) => state.votes >= quorum
        return {
          nodes, init: () => ({ votes: 0, hasVoted: false }),
          onStart(state, ctx) { if (candidates.includes(ctx.self)) nodes.forEach((to) => ctx.send(to, { type: 'ask' })) },
          onMessage(state, { type }, from, ctx) {
            if (type === 'vote') state.votes++
            else if (!state.hasVoted) { state.hasVoted = true; ctx.send(from, { type: 'vote' }) }
          },
          invariants: { OneLeader: (all) => all.filter(hasWon).length <= 1 } }
      }
      export default election(['A', 'B', 'C'], { quorum: 2 })`,
    broken: ['quorum: 2', 'quorum: 1'],
  },
  'a reducer whose result is assigned to the state': {
    correct: `const reduce = (state, { version }) => version > state.version ? { ...state, version, seen: [...state.seen, version] } : state
      export default {
        nodes: ['P', 'R'], init: () => ({ version: 0, seen: [] }),
        onStart: (_, { self, broadcast }) => self === 'P' && [{ version: 1 }, { version: 2 }].forEach(broadcast),
        onMessage: (state, message) => Object.assign(state, reduce(state, message)),
        invariants: { Newest: ([, { version, seen }]) => seen.every((other) => other <= version) } }`,
    broken: ['version > state', 'version !== state'],
  },
  'a table of arrow functions that change the message': {
    correct: `const next = ({ nodes, self }) => nodes[(nodes.indexOf(self) + 1) % nodes.length]
      const handlers = {
        token: (s, m, ctx) => (s.hasToken = true, s.hops = ++m.hops, ctx.send(ctx.self, Object.assign(m, { type: 'leave' }))),
        leave: (s, m, ctx) => { s.hasToken = false; m.type = 'token'; if (m.hops < 4) ctx.send(next(ctx), m) },
      }
      export default {
        nodes: ['A', 'B', 'C'], init: () => ({ hasToken: false, hops: 0 }),
        onStart: (s, ctx) => ctx.self === 'A' && ctx.send('B', { type: 'token', hops: 0 }),
        onMessage: (s, m, _, ctx) => handlers[m.type]?.(s, m, ctx),
        invariants: { OneToken: (all) => all.filter((s) => s.hasToken).length <= 1 } }`,
    broken: ['ctx.send(next(ctx), m)', 'ctx.broadcast(m)'],
  },
  'a switch with a local Set, and a loop in the invariant': {
    correct: `const Type = Object.freeze({ VOTE: 'vote', COMMIT: 'commit' })
      export default {
        nodes: ['C', 'P1', 'P2'],
        init: function (id) { return { yes: [], refused: false, committed: false } },
        onStart: function (state, ctx) {
          if (ctx.self == 'C') return
          state.refused = ctx.choose([true, false])
          if (!state.refused) ctx.send('C', { type: Type.VOTE })
        },
        onMessage: function (state, message, from, ctx) {
          switch (message.type) {
            case Type.VOTE:
              var voters = new Set([...state.yes, from])
              state.yes = [...voters].sort()
              if (ctx.peers.every(function (peer) { return voters.has(peer) })) ctx.broadcast({ type: Type.COMMIT })
              break
            default: state.committed = true
          }
        },
        invariants: { Atomic: function (all) {
          for (var i = 0; i < all.length; i++) if (all[i].refused && all[i].committed) return false
          return true } } }`,
    broken: ['peers.every', 'peers.some'],
  },
}

/** Every one of these protocols lets two nodes become the leader, so a plain `holds` would be wrong. */
const twoLeaders = (members, top = '') => `${top}
  export default {
    nodes: ['A', 'B'], init: () => ({ isLeader: false, term: 0 }),
    onStart(state, ctx) { state.term++; ctx.broadcast({ type: 'vote' }) },
    invariants: { OneLeader: (all) => all.filter((state) => state.isLeader).length <= 1 },
    ${members} }`

const REFUSED_STYLES = {
  'one object of a class for each node': [
    twoLeaders(
      'onMessage: (state, message, from, ctx) => servers[ctx.self].win()',
      'class Server { isLeader = false; win() { this.isLeader = true } } const servers = { A: new Server(), B: new Server() }',
    ),
    /isLeader.*cannot change/,
  ],
  'a class as the state': [twoLeaders('init: () => new Server()', 'class Server {}'), /Server is not JSON/],
  'a class as the protocol': ["export default new (class { nodes = ['A']; init() { return {} } })()", /not a class/],
  'a Set in the state': [twoLeaders('init: () => ({ votes: new Set() })'), /Set is not JSON/],
  'an async handler': [twoLeaders('async onMessage(state) { state.isLeader = true }'), /cannot be async/],
  'an async helper': [
    twoLeaders('onMessage(state) { win(state) }', 'async function win(state) { await null; state.isLeader = true }'),
    /cannot use await/,
  ],
  'a misspelled handler': [twoLeaders('onmessage(state) { state.isLeader = true }'), /onMessage\?/],
  'this as the state': [twoLeaders('onMessage() { this.isLeader = true }'), /cannot change/],
  'ctx as the first parameter': [twoLeaders('onMessage(ctx) { ctx.state.isLeader = true }'), /TypeError/],
  'a caught change of a constant': [
    twoLeaders(
      'onMessage(state, m, from) { try { voters.push(from); state.isLeader = true } catch {} }',
      'const voters = []',
    ),
    /voters/,
  ],
}

const WARNED_STYLES = {
  'an async helper that throws': [
    twoLeaders(
      'onMessage(state) { state.isLeader = state.term > 1; win(state) }',
      'async function win(state) { state.votes.push(1); state.isLeader = true }',
    ),
    /async/,
  ],
  'a goal in place of an invariant': [
    twoLeaders('invariants: { OneLeader: (all) => all.filter((state) => state.isLeader).length === 1 }'),
    /already false/,
  ],
  'a destructured state': [twoLeaders('onMessage({ isLeader }) { isLeader = true }'), /state\.isLeader/],
  'a misspelled message type': [
    twoLeaders("onMessage(state, { type }) { if (type === 'Vote') state.isLeader = true }"),
    /never change \(isLeader\)/,
  ],
  'a misspelled field in a handler': [twoLeaders('onMessage(state) { state.isleader = true }'), /isLeader/],
  'a copy that is never stored': [
    twoLeaders('onMessage(state) { const next = { ...state, isLeader: true } }'),
    /isLeader/,
  ],
  'a handler outside the default export': [
    twoLeaders('', 'export function onMessage(state) { state.isLeader = true }'),
    /isLeader/,
  ],
  'a comparison of an array with a number': [
    twoLeaders(`onMessage(state) { state.isLeader = true },
      invariants: { OneLeader: (all) => !(all.filter((state) => state.isLeader).size > 1) }`),
    /size/,
  ],
}

describe('protocols in the styles of students', { tags: ['slow'] }, () => {
  test.each(Object.entries(SUPPORTED_STYLES))('%s gets the right verdicts', async (_, { correct, broken }) => {
    const results = [await check(correct), await check(correct.replace(...broken))]
    expect(results.map(({ outcome, warnings }) => [outcome, warnings])).toEqual([
      ['holds', undefined],
      ['violated', undefined],
    ])
  })

  test.each(Object.entries(REFUSED_STYLES))('%s is an error', async (_, [source, error]) => {
    await expect(check(source)).rejects.toThrow(error)
  })

  test.each(Object.entries(WARNED_STYLES))('%s has a warning', async (_, [source, warning]) => {
    expect((await check(source)).warnings).toContainEqual(expect.stringMatching(warning))
  })
})
