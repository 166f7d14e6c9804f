import type { Glossary } from './terms.ts'

export const dhtGlossaryTerms: Glossary = {
  'DHT|distributed hash table':
    'A distributed hash table: a key-value store in which any node can find the node responsible for a key in a few hops.',
  identifier:
    'The number that identifies a node or a key, usually the hash of its name. Nodes and keys use the same range of numbers.',
  'lookup|looks up': 'The search for the node that is responsible for a key.',
  hop: 'One transfer of a request from one node to the next. The cost of a lookup is counted in hops.',
  'responsible node|responsible|owner': 'The node that should store a key according to the rule of the DHT.',
  join: 'The procedure by which a new node enters a DHT through an existing member and takes over its share of the keys.',
  'recursive lookup|recursive': 'A lookup in which each node forwards the request to the next node.',
  'iterative lookup|iterative':
    'A lookup in which each node replies with the next node to ask, and the starting node sends every request itself.',
  'key-value store':
    'A storage system with two main operations: put(key, value) stores a value, and get(key) returns it.',
}
