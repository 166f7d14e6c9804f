import type { Glossary } from './terms.ts'

export const logicalClockGlossaryTerms: Glossary = {
  'happens-before|happens before':
    'Event a happens before event b if a chain of messages and of later events at the same node leads from a to b. Only then can a influence b.',
  'concurrent events': 'Two events of which neither happens before the other. They need not occur at the same time.',
  'Lamport clock|Lamport timestamp':
    'A counter that a node increases at each event, and that it first raises to the timestamp of each message it receives. If a happens before b, then a has the smaller timestamp.',
  'vector timestamp':
    'A list with one counter per node, which says how many events of that node are known. Comparing two vectors shows whether two events are ordered or concurrent.',
  'causal past': 'The events that happen before a given event.',
  'causal future': 'The events that a given event happens before.',
  'consistent cut|cut':
    'A cut consists of the first events of each node. It is consistent if every message that is received inside the cut is also sent inside it.',
}
