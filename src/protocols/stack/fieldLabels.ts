import { STACK_PART_NAMES } from './addresses.ts'
import { STACK_PART_PROTOCOLS } from './parts.ts'

/** Display names of the state fields of all layers, and of the fields that the stack adds. */
export const stackFieldLabels: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    STACK_PART_NAMES.flatMap((part) => Object.entries(STACK_PART_PROTOCOLS[part].display?.fieldLabels ?? {})),
  ),
  slots: 'Mesos allocations',
  slotsAsked: 'resource requests',
  patience: 'job timeout',
  errands: 'queued requests',
  postponed: 'postponed writes',
  lookupTimer: 'lookup timer',
  entry: 'node where lookups start',
  neighbours: 'neighbors',
}
