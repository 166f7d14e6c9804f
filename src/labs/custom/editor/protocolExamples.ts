import type { SessionSnapshot } from '../../../store/session/openRun.ts'
import { exampleNameOf } from './editorVisibility.ts'

/** The editor's menu of examples, by the name of the built-in scenario. */
export const PROTOCOL_EXAMPLES: readonly { readonly name: string; readonly title: string }[] = [
  { name: 'custom-new', title: 'Ping and pong' },
  { name: 'custom-two-phase-commit', title: 'Two-phase commit' },
  { name: 'custom-paxos', title: 'Paxos' },
  { name: 'custom-snapshot', title: 'Chandy-Lamport snapshot' },
  { name: 'custom-gossip', title: 'Gossip' },
  { name: 'custom-primary-backup', title: 'Primary-backup' },
  { name: 'custom-logical-clocks', title: 'Logical clocks' },
]

/** Returns a short name for the protocol of a run. A lesson such as `custom-paxos-dueling` has its example's name. */
export function protocolTitleOf(run: SessionSnapshot): string {
  const example = PROTOCOL_EXAMPLES.find(({ name }) => exampleNameOf(run).startsWith(name))
  return example?.title ?? (run.scenario.title || 'Your protocol')
}
