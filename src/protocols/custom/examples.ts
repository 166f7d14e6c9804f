interface ExampleSource {
  /** A file in `public/protocols`. */
  readonly file: string
  /** Solves the "Break it" exercise: this text replaces the exercise's comment and the line after it. */
  readonly bug?: readonly [comment: string, code: string]
}

/** The source code of each built-in scenario of the lab `custom`, by scenario name. */
export const EXAMPLE_SOURCES: Readonly<Record<string, ExampleSource>> = {
  'custom-new': { file: 'ping-pong.js' },
  'custom-logical-clocks': { file: 'logical-clocks.js' },
  'custom-two-phase-commit': { file: 'two-phase-commit.js' },
  'custom-two-phase-commit-abort': { file: 'two-phase-commit.js' },
  'custom-two-phase-commit-blocking': { file: 'two-phase-commit.js' },
  'custom-two-phase-commit-broken': {
    file: 'two-phase-commit.js',
    bug: ["'vote' is missing, so a participant forgets its vote in a crash.", "durable: ['decision'],"],
  },
  'custom-paxos': { file: 'paxos.js' },
  'custom-paxos-dueling': { file: 'paxos.js' },
  'custom-paxos-broken': {
    file: 'paxos.js',
    bug: ['the proposer ignores the accepted value in state.highest.', 'return OWN_VALUE[id]'],
  },
  'custom-snapshot': { file: 'snapshot.js' },
  // The code is correct. This scenario breaks it by turning off `network.fifo`.
  'custom-snapshot-broken': { file: 'snapshot.js' },
  'custom-gossip': { file: 'gossip.js' },
  'custom-gossip-broken': {
    file: 'gossip.js',
    bug: ['!== also lets an older version replace a newer one.', 'if (version !== state.version) {'],
  },
  'custom-primary-backup': { file: 'primary-backup.js' },
  'custom-primary-backup-broken': {
    file: 'primary-backup.js',
    bug: ["S2 should refuse the old primary if state.role === 'primary'.", 'if (false) {'],
  },
  'custom-pregel': { file: 'pregel.js' },
  'custom-pregel-crash': { file: 'pregel.js' },
  'custom-pregel-broken': {
    file: 'pregel.js',
    bug: ['the worker reports "done" while its messages are still in flight.', "if (type === 'ack') return"],
  },
  'custom-bigtable': { file: 'bigtable.js' },
  'custom-bigtable-crash': { file: 'bigtable.js' },
  'custom-bigtable-broken': {
    file: 'bigtable.js',
    bug: ['the write never reaches the commit log.', 'return insert(state, cell, ctx)'],
  },
  'custom-yarn': { file: 'yarn.js' },
  'custom-yarn-crash': { file: 'yarn.js' },
  'custom-yarn-broken': {
    file: 'yarn.js',
    bug: [
      'the resource manager forgets the containers that it has already granted.',
      'const { cpus, gb } = MACHINES[candidate]',
    ],
  },
  'custom-mpi': { file: 'mpi.js' },
  'custom-mpi-crash': { file: 'mpi.js' },
  'custom-mpi-broken': {
    file: 'mpi.js',
    bug: ['both partners send first, so neither reaches its MPI_Recv.', "nextCall(state, ['Send', 'Recv'], ctx)"],
  },
}

const EXERCISE_AND_NEXT_LINE = /^( *)\/\/ Break it: .*\n.*/m

/** Returns the JavaScript that belongs in a scenario's `config.source`. */
export function readExampleSource({ file, bug }: ExampleSource): string {
  const source = readExampleFile(file)
  if (bug === undefined) return source
  if (!EXERCISE_AND_NEXT_LINE.test(source)) throw new Error(`${file} has no "// Break it:" comment.`)
  return source.replace(EXERCISE_AND_NEXT_LINE, (_, indent: string) => `${indent}// Bug: ${bug[0]}\n${indent}${bug[1]}`)
}

/** Vite bundles the files, about 90 kB, with this module. Scripts run the sources without Vite, and read the disk. */
function readExampleFile(file: string): string {
  const path = `../../../public/protocols/${file}`
  if (import.meta.env === undefined)
    return process.getBuiltinModule('fs').readFileSync(new URL(path, import.meta.url), 'utf8')
  const files = import.meta.glob<string>('../../../public/protocols/*.js', {
    query: '?raw',
    import: 'default',
    eager: true,
  })
  return files[path] as string
}
