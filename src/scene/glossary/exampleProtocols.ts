import type { Glossary } from './terms.ts'

export const exampleProtocolGlossaryTerms: Glossary = {
  'two-phase commit':
    'A protocol that makes several nodes commit a transaction together or abort it together. A coordinator first collects votes and then announces the decision.',
  participant: 'A node that performs one part of a transaction and votes on whether the transaction can commit.',
  durable: 'Written to disk, so that the data survives a crash.',
  proposer: 'In Paxos, a node that tries to get a value chosen.',
  acceptor:
    'In Paxos, a node that votes on proposals. A value is chosen when a majority of the acceptors accepts it in the same ballot.',
  ballot: 'The unique number of one attempt to get a value chosen in Paxos. It is also called a proposal number.',
  marker:
    'In the Chandy-Lamport algorithm, a message that separates the messages sent before the sender’s snapshot from those sent after it.',
  channel: 'The one-way connection from one node to another. Its state is the messages that are in flight on it.',
  FIFO: 'First in, first out. A FIFO channel delivers messages in the order in which they were sent.',
  gossip: 'A way to spread an update in which each node repeatedly passes the update to a random peer.',
  rumor: 'An update that is being spread by gossip.',
  'primary-backup':
    'A form of replication in which one server, the primary, handles all requests and sends its updates to a backup. The backup takes over if the primary fails.',
  'split brain': 'A failure in which two servers both act as the primary and give conflicting answers.',
  fencing: 'Preventing a replaced primary from completing any more updates.',
}
