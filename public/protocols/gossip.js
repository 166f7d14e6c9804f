// Push gossip (rumor mongering): node A publishes versions of a value. A node
// that learns a new version passes it to a random peer in each of 3 rounds.
const ROUNDS = 3
const ROUND_MS = 30

export default {
  nodes: ['A', 'B', 'C', 'D', 'E'],
  init: (id) => id === 'A' ? { version: 0, roundsLeft: 0, published: 0 }
                           : { version: 0, roundsLeft: 0 },
  durable: ['version', 'published'],

  onStart(state, ctx) {
    if (ctx.self === 'A') publish(state, ctx)
  },
  onTimer(state, _name, ctx) {
    const peer = ctx.choose(ctx.peers)
    ctx.send(peer, { type: 'rumor', version: state.version })
    state.roundsLeft--
    if (state.roundsLeft > 0) ctx.setTimer('round', ROUND_MS)
    ctx.say(`${ctx.self} picks ${peer} at random and sends version ${state.version}.`)
  },
  onMessage(state, { version }, from, ctx) {
    // Break it: replace > with !==, and run the model checker.
    if (version > state.version) {
      spread(state, version, ctx)
      ctx.say(`${ctx.self} takes version ${version} from ${from} and will spread it.`)
    } else {
      ctx.say(`${ctx.self} ignores the rumor: it has version ${state.version}.`)
    }
  },
  commands: { publish: { nodes: ['A'], run: publish } },

  invariants: {
    // Some node still has the last version that A published.
    NoLostUpdate: (all) => all.some((s) => s.version === all[0].published),
  },
}

function publish(state, ctx) {
  state.published++
  spread(state, state.published, ctx)
  ctx.say(`A publishes version ${state.version}, which no other node has yet.`)
}

function spread(state, version, ctx) {
  state.version = version
  state.roundsLeft = ROUNDS
  ctx.setTimer('round', ROUND_MS)
}
