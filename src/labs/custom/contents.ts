import type { LabContents } from '../lab.ts'

const EXAMPLES = 'Example protocols'
const BUGS = 'Examples with a bug'

/** The scenarios of four topics. `findTopic` assigns each scenario to its topic by name. */
export const customContents: LabContents = {
  scenarios: [
    { name: 'custom-new', title: 'Ping and pong', group: EXAMPLES, keywords: 'blank own JavaScript editor playground' },
    {
      name: 'custom-snapshot',
      title: 'Chandy-Lamport snapshot',
      group: EXAMPLES,
      keywords: 'marker global state cut',
      opensInKeySteps: true,
    },
    { name: 'custom-gossip', title: 'Gossip spreads an update', group: EXAMPLES, keywords: 'epidemic rumor' },
    {
      name: 'custom-primary-backup',
      title: 'Primary-backup replication',
      group: EXAMPLES,
      keywords: 'failover',
      opensInKeySteps: true,
    },
    {
      name: 'custom-snapshot-broken',
      title: 'Bug: a snapshot without FIFO channels',
      group: BUGS,
      opensInKeySteps: true,
    },
    { name: 'custom-gossip-broken', title: 'Bug: an old rumor replaces a new one', group: BUGS, keywords: 'gossip' },
    {
      name: 'custom-primary-backup-broken',
      title: 'Bug: split brain with two primaries',
      group: BUGS,
      opensInKeySteps: true,
    },
    {
      name: 'custom-two-phase-commit',
      title: 'All participants vote yes and commit',
      keywords: '2PC atomic transaction',
      opensInKeySteps: true,
    },
    {
      name: 'custom-two-phase-commit-abort',
      title: 'One no vote aborts the transaction',
      keywords: '2PC',
      opensInKeySteps: true,
    },
    {
      name: 'custom-two-phase-commit-blocking',
      title: 'A coordinator crash blocks the participants',
      keywords: '2PC blocking',
      opensInKeySteps: true,
    },
    {
      name: 'custom-two-phase-commit-broken',
      title: 'Bug: a vote that is not durable',
      keywords: '2PC',
      opensInKeySteps: true,
    },
    { name: 'custom-paxos', title: 'Two proposers choose one value', keywords: 'consensus single-decree synod' },
    { name: 'custom-paxos-dueling', title: 'Dueling proposers delay the choice', keywords: 'livelock liveness' },
    { name: 'custom-paxos-broken', title: 'Bug: a proposer ignores the accepted value' },
    {
      name: 'custom-logical-clocks',
      title: 'Lamport clocks, vector clocks and cuts',
      keywords: 'happens-before concurrent causality timestamp',
      opensInKeySteps: true,
    },
  ],
  pages: [],
  blankScenario: 'custom-new',
}
