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
    ctx.line('send', peer)
    ctx.say(`${ctx.self} picks ${peer} at random and sends version ${state.version}.`)
  },
  onMessage(state, { version }, from, ctx) {
    ctx.line('compare', `${version} > ${state.version}?`)
    // Break it: replace > with !==, and run the model checker.
    if (version > state.version) {
      spread(state, version, ctx)
      ctx.line('take', version)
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
  pseudocode: {
    gossip: {
      publish: 'on publish: take a new version',
      compare: 'on rumor: if its version is newer',
      take: '  take it, and start 3 rounds',
      send: 'each round: tell a random peer',
    },
  },
  view: {
    node: ({ version, roundsLeft }, id) => ({
      role: id === 'A' ? 'Publisher' : 'Peer',
      status: roundsLeft > 0 ? ['Spreading', 'working'] : version > 0 ? ['Informed', 'done'] : 'Idle',
      fields: { Version: version || 'none', 'Rounds left': roundsLeft },
    }),
    message: ({ version }) => ({ label: `version ${version}` }),
  },
  conclusion,
}

function publish(state, ctx) {
  state.published++
  spread(state, state.published, ctx)
  ctx.line('publish', state.version)
  ctx.say(`A publishes version ${state.version}, which no other node has yet.`)
}

function spread(state, version, ctx) {
  state.version = version
  state.roundsLeft = ROUNDS
  ctx.setTimer('round', ROUND_MS)
}

// Explains the end of a run. The page adds the faults that changed the *result*.
function conclusion(all, run) {
  const { events, nodes } = run
  const latest = all[0].published
  const stateBefore = ({ node, step }) => events.findLast((e) => e.node === node && e.step < step && e.state)?.state
  const behind = nodes.filter((_, i) => all[i].version < latest)
  const outcome = behind.length === nodes.length ? `*Version ${latest} is lost*`
    : `*${run.formatNodes(behind)} ${behind.length > 1 ? 'miss' : 'misses'} version ${latest}*`
  const setback = events.findLast((e) => e.kind === 'message' && behind.includes(e.node) &&
    e.state.version < latest && stateBefore(e)?.version === latest)
  if (setback)
    return `${outcome}, because [${setback.node}] replaced it with the older version ${setback.state.version} ` +
      `from [${setback.from}].`
  if (run.violated.length > 0 || !run.isIdle) return
  if (latest === 0) return '*Nothing is published*.'
  if (behind.length === 0)
    return `*All ${nodes.length} nodes have version ${latest}*, because [A] published it last, ` +
      'and the nodes passed it on to random peers.'
  const missed = run.lost.findLast((m) => m.message.version === latest && behind.includes(m.node))
  if (missed)
    return `${outcome}, because [${missed.node}] did not receive the rumor from [${missed.from}], ` +
      `and a node stops after ${ROUNDS} rounds.`
  return `${outcome}, because no node that had it picked ` +
    `${run.formatNodes(behind).replace(' and ', ' or ')} as its random peer.`
}
