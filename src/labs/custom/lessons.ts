import type { LabLessons, LessonLink, LessonSuggestion } from '../lesson.ts'
import { addNextLessonLinks } from '../lessonSequence.ts'

const PAXOS: LessonLink = { title: 'Paxos', path: '/custom/custom-paxos' }
const RAFT: LessonLink = { title: 'Raft', path: '/raft' }
const TWO_PHASE_COMMIT: LessonLink = { title: 'Two-phase commit', path: '/custom/custom-two-phase-commit' }

/** An exercise that changes an example. Its button opens the solution. */
const breakIt = (example: string, instruction: string): LessonSuggestion => ({
  question: `Break it: ${instruction}`,
  label: 'Show the bug',
  path: `/custom/${example}-broken`,
})

const backToExample = (example: string, question: string): LessonSuggestion => ({
  question,
  label: 'Open the correct version',
  path: `/custom/${example}`,
})

const twoPhaseCommitLessons = addNextLessonLinks(
  'custom',
  {
    'custom-two-phase-commit': {
      subject: 'Voting and committing',
      summary:
        'In phase 1, the coordinator collects a vote from every participant. In phase 2, it announces the decision. It commits only if all votes are yes.',
      suggestion: breakIt(
        'custom-two-phase-commit',
        'edit the code and remove “vote” from durable. Then run the model checker with 1 crash.',
      ),
    },
    'custom-two-phase-commit-abort': {
      subject: 'Aborting',
      summary:
        'Every participant has a veto. After one no vote, all nodes abort, including the participants that voted yes.',
      suggestion: {
        question: 'A participant that votes no aborts at once. Can a participant that votes yes also decide alone?',
        label: 'Crash the coordinator',
        path: '/custom/custom-two-phase-commit-blocking',
      },
    },
    'custom-two-phase-commit-blocking': {
      subject: 'Blocking',
      summary:
        'A participant that has voted yes cannot decide alone. If the coordinator crashes, the participant must wait until the coordinator recovers. So two-phase commit is a blocking protocol.',
      suggestion: breakIt(
        'custom-two-phase-commit',
        'edit the code and remove “vote” from durable. Then run the model checker with 1 crash.',
      ),
    },
    'custom-two-phase-commit-broken': {
      subject: 'Durable votes',
      summary:
        'A yes vote is a promise to commit on request. A participant must write the vote to disk before sending it, or a crash makes the participant break that promise.',
      suggestion: backToExample(
        'custom-two-phase-commit',
        'With a durable vote, can the model checker find any crash that violates Agreement?',
      ),
    },
  },
  PAXOS,
)

const paxosLessons = addNextLessonLinks(
  'custom',
  {
    'custom-paxos': {
      subject: 'Choosing a value',
      source: 'Paxos Made Simple, section 2.2',
      summary:
        'A value is chosen when a majority accepts it in one ballot. Any two majorities overlap, so every later proposer learns of that value and proposes it again.',
      suggestion: breakIt(
        'custom-paxos',
        'edit the code so that a proposer always uses its own value. Then run the model checker.',
      ),
    },
    'custom-paxos-dueling': {
      subject: 'Dueling proposers',
      source: 'Paxos Made Simple, section 2.4',
      summary:
        'Two proposers can interrupt each other forever. Paxos stays safe, but it makes progress only if one proposer is left alone. So real systems elect a leader.',
      suggestion: {
        question: 'Raft has a similar problem when two candidates split the votes. How does Raft solve it?',
        label: 'Open the split vote',
        path: '/raft/raft-split-vote',
      },
    },
    'custom-paxos-broken': {
      subject: 'The highest accepted value',
      source: 'Paxos Made Simple, section 2.2',
      summary:
        'Acceptors accept any value in a high enough ballot. A chosen value is safe only because each proposer adopts the accepted value with the highest ballot.',
      suggestion: backToExample('custom-paxos', 'Which value does P2 propose if it follows the rule?'),
    },
  },
  RAFT,
)

const exampleLessons = addNextLessonLinks(
  'custom',
  {
    'custom-snapshot': {
      subject: 'Chandy-Lamport snapshot',
      summary:
        'A marker separates the messages sent before a node’s snapshot from those sent after it. The recorded balances and channels add up to $300, although no bank had to stop.',
      suggestion: breakIt('custom-snapshot', 'turn off FIFO channels in Settings. Then run the model checker.'),
    },
    'custom-snapshot-broken': {
      subject: 'Snapshots without FIFO',
      summary:
        'If a message can overtake a marker, a snapshot can contain the receipt of a message but not its sending. The system was never in such a state.',
      suggestion: backToExample(
        'custom-snapshot',
        'Which balance does B record if the marker arrives before the transfer?',
      ),
    },
    'custom-gossip': {
      subject: 'Gossip',
      summary:
        'Gossip needs no coordinator: each node passes an update to a few random peers. Many messages are redundant, and an unlucky node can still miss the update.',
      suggestion: breakIt(
        'custom-gossip',
        'edit the code so that a node also takes older versions. Then run the model checker.',
      ),
    },
    'custom-gossip-broken': {
      subject: 'Gossip with old rumors',
      summary:
        'Rumors arrive in any order, so the last rumor to arrive is not always the newest. A node must compare version numbers before it replaces its value.',
      suggestion: backToExample('custom-gossip', 'What does A do with the old rumor if it takes only higher versions?'),
    },
    'custom-primary-backup': {
      subject: 'Primary-backup replication',
      summary:
        'A timeout cannot prove that the primary has crashed. Taking over is still safe here, because the old primary needs an acknowledgment that the new primary refuses.',
      suggestion: breakIt(
        'custom-primary-backup',
        'edit the code so that S2 never refuses an update. Then run the model checker.',
      ),
    },
    'custom-primary-backup-broken': {
      subject: 'Split brain',
      summary:
        'In a split brain, two servers act as the primary and give conflicting answers. A takeover is safe only if it also stops the old primary. This is called fencing.',
      suggestion: backToExample('custom-primary-backup', 'Which ticket does Alice get if S2 refuses the old primary?'),
    },
  },
  TWO_PHASE_COMMIT,
)

const logicalClockLessons = addNextLessonLinks(
  'custom',
  {
    'custom-logical-clocks': {
      subject: 'Happens-before and cuts',
      summary:
        'Lamport timestamps respect happens-before, but only vector timestamps reveal concurrent events. A cut is consistent if every message received inside it is also sent inside it.',
      suggestion: {
        question: 'How can running processes record a consistent cut without stopping?',
        label: 'Take a snapshot',
        path: '/custom/custom-snapshot',
      },
    },
  },
  TWO_PHASE_COMMIT,
)

export const customLessons: LabLessons = {
  byScenario: { ...logicalClockLessons, ...twoPhaseCommitLessons, ...paxosLessons, ...exampleLessons },
  fallback: {
    suggestion: {
      question: 'Does your protocol survive a crash? See how a forgotten vote breaks two-phase commit.',
      label: 'Open the example',
      path: '/custom/custom-two-phase-commit-broken',
    },
    next: TWO_PHASE_COMMIT,
  },
}
