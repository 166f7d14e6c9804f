import { runClusterscopeTimed, runTimed } from '../runTimed.ts'
import { checkWithClusterscope } from '../spin.ts'
import type { Wait } from './wait.ts'

// Each wait is the CPU time of a new process, including the start of Node.js.

const ROUNDS = 7

const COMMANDS = [
  '--version',
  'run chord-join-50',
  'run chord-4096-nodes',
  'trace raft-election',
  'explain quorum-stale-read',
  'check raft-election --losses 1 --states 100000',
  'check custom-paxos-broken',
  'experiment',
  'lecture lecture-1',
  'problem chord-fingers',
]

const LIBRARY_PROGRAM = `
  import { explain, record, run } from 'clusterscope'
  import scenario from 'clusterscope/scenarios/quorum-stale-read.json' with { type: 'json' }
  for (const call of [run, record, explain]) await call(scenario)`

const inMilliseconds = async ({ seconds }: { readonly seconds: number }) => 1000 * seconds

export const COMMAND_LINE_WAITS: readonly Wait[] = [
  {
    name: 'Command: check finds the violation of the spin benchmark',
    target: 0.25,
    rounds: ROUNDS,
    measure: ({ folder }) => inMilliseconds(checkWithClusterscope(folder, { readers: 2, hasWriteBack: false })),
  },
  {
    name: 'Command: check proves the spin benchmark with write-back',
    target: 1,
    rounds: ROUNDS,
    measure: ({ folder }) => inMilliseconds(checkWithClusterscope(folder, { readers: 2, hasWriteBack: true })),
  },
  ...COMMANDS.map(
    (command): Wait => ({
      name: `Command: ${command}`,
      measure: ({ folder }) => inMilliseconds(runClusterscopeTimed(folder, command.split(' '))),
    }),
  ),
  {
    name: 'Library: import, run, record and explain',
    measure: ({ folder }) =>
      inMilliseconds(runTimed(folder, [process.execPath, '--input-type=module'], LIBRARY_PROGRAM)),
  },
]
