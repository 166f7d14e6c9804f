import type { Glossary } from './terms.ts'

export const quorumGlossaryTerms: Glossary = {
  'replica set': 'The N nodes that store a key.',
  NIL: 'The reply of a replica that has no value for the key.',
  quorum: 'A set of replicas that is large enough to complete an operation.',
  'write quorum': 'The W replicas that acknowledge a write before it returns.',
  'read quorum': 'The R replicas that answer a read. If W + R > N, every read quorum overlaps every write quorum.',
  version: 'A timestamp or vector clock stored with a value. Comparing versions shows which value is newer.',
  coordinator: 'The node that sends a read or write to the replicas and counts their replies.',
  'read repair': 'After a read, the newest value is sent to the replicas that replied with an older one.',
  'write-back|write back|writes back':
    'A read stores its result on a write quorum before it returns, so that no later read returns an older value.',
  'sloppy quorum':
    'A quorum in which other nodes take the place of unreachable replicas. A read quorum and a write quorum may then have no node in common.',
  'hinted handoff|hint':
    'A fallback node stores a write for an unreachable replica, and delivers it when that replica is reachable again. The stored write is called a hint.',
  'fallback node': 'In a sloppy quorum, a node that accepts a write in place of an unreachable replica.',
  'last write wins':
    'A conflict rule that keeps the value with the highest timestamp. If the clocks of the nodes differ, the rule can discard the newer write.',
  sibling:
    'One of several values that were written to the same key concurrently. All siblings are kept until a client merges them.',
  'vector clock':
    'A version with one counter per writer. It shows whether one write happened before another or the two are concurrent.',
  'anti-entropy': 'A background process in which replicas compare their data and exchange the differences.',
  'Merkle tree':
    'A tree of hashes over the stored keys. If two replicas have the same hash for a subtree, they can skip all keys in it.',
  'linearizable|linearizability':
    'A history is linearizable if each operation appears to take effect at one instant between its call and its return.',
  'eventual consistency': 'The guarantee that all replicas end up with the same value if no new writes are made.',
  'CAP|CAP theorem':
    'During a network partition, a system must give up either consistency (reads see the latest write) or availability (every request succeeds).',
  'quorum consensus':
    'Replication in which a write waits for W of the N replicas and a read waits for R of them. With W + R > N, every read reaches a replica that acknowledged the latest completed write.',
  'partition tolerance':
    'The P in the CAP theorem: a system keeps its guarantees even if the network loses all messages between two groups of nodes.',
}
