import { PART_NAMES } from './names.ts'
import { PROTOCOLS } from './parts.ts'

/** Display names of the state fields of all layers, and of the fields that the stack adds. */
export const fieldLabels: Readonly<Record<string, string>> = {
  ...Object.fromEntries(PART_NAMES.flatMap((part) => Object.entries(PROTOCOLS[part].fieldLabels ?? {}))),
  slots: 'Mesos allocations',
  slotsAsked: 'resource requests',
  patience: 'job timeout',
  errands: 'queued requests',
  postponed: 'postponed writes',
  lookupTimer: 'lookup timer',
  entry: 'node where lookups start',
  neighbours: 'neighbors',
}
