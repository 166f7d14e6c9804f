import type { LabContentsDefinition } from '../lab.ts'

/** The scenarios of four topics. `findTopic` assigns each scenario to its topic by name. */
export const customContents: LabContentsDefinition = {
  scenarioGroups: {
    'Example protocols': ['custom-new', 'custom-snapshot', 'custom-gossip', 'custom-primary-backup'],
    'Examples with a bug': ['custom-snapshot-broken', 'custom-gossip-broken', 'custom-primary-backup-broken'],
    '': [
      'custom-two-phase-commit',
      'custom-two-phase-commit-abort',
      'custom-two-phase-commit-blocking',
      'custom-two-phase-commit-broken',
      'custom-paxos',
      'custom-paxos-dueling',
      'custom-paxos-broken',
      'custom-logical-clocks',
    ],
  },
  pages: [],
  blankScenario: 'custom-new',
}
