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

// Explains the end of a run. If it returns nothing, the page writes the text.
function conclusion(all, run) {
  const { events, nodes } = run
  const latest = all[0].published
  const stateBefore = ({ node, step }) => events.findLast((e) => e.node === node && e.step < step && e.state)?.state
  const behind = nodes.filter((_, i) => all[i].version < latest)
  const outcome = behind.length === nodes.length ? `*Version ${latest} is lost*`
    : `*Only ${nodes.length - behind.length} of the ${nodes.length} nodes ended with version ${latest}*`
  const setback = events.findLast((e) => e.kind === 'message' && behind.includes(e.node) &&
    e.state.version < latest && stateBefore(e)?.version === latest)
  if (setback)
    return `${outcome}, because [${setback.node}] replaced it with the older version ${setback.state.version} ` +
      `from [${setback.from}]. A node must take only higher versions.`
  if (run.violated.length > 0 || !run.isIdle) return

  if (behind.length === 0) {
    const fault = run.faults.at(-1)
    const reason = {
      crash: 'its version is durable and other nodes spread it too',
      duplicate: 'a node ignores a version that it already has',
    }[fault?.kind] ?? 'each node got at least one of the many rumors'
    return `*All ${nodes.length} nodes have version ${latest}*, because the nodes passed it on to random peers.` +
      (fault ? ` Although ${fault.text}, ${reason}.` : '')
  }
  if (behind.length < nodes.length && behind.every((node) => run.crashed.includes(node)))
    return `${outcome}, because ${run.formatNodes(behind)} crashed and stayed down. ` +
      'The rumors still reached every running node.'
  const missed = run.lost.findLast((m) => m.message.version === latest && behind.includes(m.node))
  if (missed)
    return `${outcome}, because ${missed.text}. No other rumor brought that version to [${missed.node}].`
  const crash = run.faults.find((f) => f.kind === 'crash' &&
    stateBefore(f)?.roundsLeft > 0 && stateBefore(f).version === latest)
  const limit = crash ? `[${crash.node}] crashed before it had finished its ${ROUNDS} rounds`
    : `Each node stops after ${ROUNDS} rounds, so gossip can miss a node`
  return `${outcome}, because no node that had it picked ${run.formatNodes(behind).replace(' and ', ' or ')} at random. ${limit}.`
}
