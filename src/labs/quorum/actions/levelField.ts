import { inclusiveIntegerRange } from '../../../engine/text/collections.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import {
  QUORUM_LEVEL_NAMES,
  type QuorumLevel,
  resolveQuorumLevel,
  totalReplicaVotes,
} from '../../../protocols/quorum/votes.ts'
import { type ActionFormField, choiceField } from '../../../ui/controls/actionFields.ts'

const DEFAULT_LEVEL = 'default'

/** Returns the form field for the W or R of a single request. The leader scheme has no such field. */
export function createQuorumSizeFormFields(name: 'w' | 'r', config: QuorumConfig): ActionFormField[] {
  if (config.scheme === 'leader') return []
  const total = totalReplicaVotes(config)
  return [
    choiceField(name, name === 'w' ? 'Write quorum' : 'Read quorum', [
      { value: DEFAULT_LEVEL, text: `Default (${config[name]})` },
      ...QUORUM_LEVEL_NAMES.map((value) => ({ value, text: `${value} (${resolveQuorumLevel(value, total)})` })),
      ...inclusiveIntegerRange(1, total).map(String),
    ]),
  ]
}

/** Converts the option chosen in the form to the `w` or `r` field of an action. The option "Default" adds no field. */
export function parseQuorumSizeFormField(name: 'w' | 'r', option = DEFAULT_LEVEL): Record<string, QuorumLevel> {
  if (option === DEFAULT_LEVEL) return {}
  return { [name]: QUORUM_LEVEL_NAMES.find((level) => level === option) ?? Number(option) }
}
