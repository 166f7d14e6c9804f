import type { Glossary } from './terms.ts'

export const commonGlossaryTerms: Glossary = {
  replica: 'One of several copies of the same data, or the node that stores such a copy.',
  timeout:
    'The time that a node waits for a reply before it retries or assumes a failure. A timeout cannot tell a crashed node from a slow one.',
  heartbeat:
    'A message that a node sends regularly to show that it is alive. If the heartbeats stop, the receiver suspects a crash.',
  'network partition':
    'A failure that splits the nodes into groups. All nodes keep running, but messages between the groups are lost.',
  'acknowledgment|ack': 'A reply that confirms that a request has been processed.',
  'stale|stale read': 'A read is stale if it returns an older value than a write that completed before the read began.',
  leader: 'The one replica that accepts writes and decides their order.',
  barrier: 'A point that no thread or task may pass until all of them have reached it.',
  'data locality':
    'Running a task on a machine that already stores its input, so that the input does not have to be sent over the network.',
  'single point of failure':
    'A component whose failure stops the whole system, because no other component can take over its work.',
  'fault tolerance|fault-tolerant':
    'The ability of a system to keep working correctly when some of its components fail.',
  failover: 'The switch from a failed server to a standby server, which takes over its work.',
}
